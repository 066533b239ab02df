namespace Lamella.Evidence;

/// <summary>The words in which a study of several hospitals differs from that of one. One that can be empty has its space.</summary>
/// <param name="IsJoint">Whether hospitals work together.</param>
/// <param name="IsTest">Whether a finished model is tested, and nothing is trained.</param>
internal sealed record StudySetting(bool IsJoint, bool IsTest)
{
    public static StudySetting Consortium { get; } = new(IsJoint: true, IsTest: false);

    /// <summary>Gets whether the hospitals' patients are in one place.</summary>
    public bool IsPooled { get; init; }

    /// <summary>Gets how a model of all hospitals is trained.</summary>
    public string Manner => IsPooled ? "pooled" : "federated";

    public string Federated => IsPooled && IsTest ? "" : IfSeveral($"{Manner} ");

    public string Stratified => IfSeveral(", stratified by hospital");

    public string Within => IfSeveral(" within hospitals");

    /// <summary>Gets the model's name in a legend.</summary>
    public string Label => Federated.Length > 0 ? ReportFormat.Capital(Manner) : "Model";

    /// <summary>Gets its name in the row of a table.</summary>
    public string ModelName => IsTest ? "Finished model" : Label;

    /// <summary>Gets what a simulated model's passport does not prove.</summary>
    public string Unsigned =>
        IsJoint && !IsPooled ? ModelPassport.SimulationNotice : "This model was trained on one computer, and nobody else vouches for it.";

    /// <summary>Gets words that apply only where hospitals work together.</summary>
    public string IfSeveral(string words) => IsJoint ? words : "";
}
