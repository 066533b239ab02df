namespace Lamella.Worker;

/// <summary>A model whose results are explained.</summary>
/// <param name="Name">Its name for readers, e.g. <c>Federated</c>.</param>
/// <param name="Weights">All parameters, with the site's own where it keeps some.</param>
internal sealed record ExplainedModel(string Name, float[] Weights)
{
    /// <summary>Gets how well it did in its study; null if that is not known.</summary>
    public StudyAccuracy? InStudy { get; init; }

    /// <summary>Gets its study, if that is another than the first model's; otherwise null.</summary>
    public StudyProtocol? Protocol { get; init; }

    /// <summary>Gets whether it is another model of the first one's study.</summary>
    internal bool IsSibling { get; init; }

    /// <summary>Gets how a patient of the first model's study is prepared for this model.</summary>
    public Func<Example, Example> Prepare { get; init; } = patient => patient;
}
