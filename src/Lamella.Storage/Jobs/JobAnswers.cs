namespace Lamella.Storage;

/// <summary>The answers that a site reads. Those whose types need the code for slides are declared in the worker.</summary>
internal static class JobAnswers
{
    /// <summary>Gets the answer to a <see cref="CountJob"/>.</summary>
    public static JobAnswer<CountResult> Count { get; } = new();

    /// <summary>Gets the answer to a <see cref="TableJob"/>.</summary>
    public static JobAnswer<TableOutline> Table { get; } = new();

    /// <summary>Gets the answer to a <see cref="SlidesJob"/> with a store and without a queue.</summary>
    public static JobAnswer<SlidesExtracted> Extraction { get; } = new();

    /// <summary>Gets the answer to a <see cref="SlidesJob"/> with a queue.</summary>
    public static JobAnswer<QueueWorkDone> Queue { get; } = new();

    /// <summary>Gets the answer to a <see cref="SlidesJob"/> that is a trial.</summary>
    public static JobAnswer<ExtractionTrial> Trial { get; } = new();
}

/// <summary>Says that a worker has filled a queue of slides, or has done its share of them. The results are in the store.</summary>
internal sealed record QueueWorkDone;
