namespace Lamella.Worker;

/// <summary>The answers whose types need the code for slides. A site cannot load that, and reads <see cref="JobAnswers"/>.</summary>
internal static class WorkerAnswers
{
    /// <summary>Gets the answer to a <see cref="SlidesJob"/> without a store.</summary>
    public static JobAnswer<SlideScan> Scan { get; } = new();

    /// <summary>Gets the answer to an <see cref="InspectJob"/>.</summary>
    public static JobAnswer<SlideInspection> Inspection { get; } = new();

    /// <summary>Gets the answer to a <see cref="BagsJob"/>.</summary>
    public static JobAnswer<BagsReport> Bags { get; } = new();

    /// <summary>Gets the answer to an <see cref="EncoderJob"/>.</summary>
    public static JobAnswer<RegisteredEncoder> Encoder { get; } = new();
}
