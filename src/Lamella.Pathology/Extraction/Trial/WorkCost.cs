namespace Lamella.Pathology;

/// <summary>The time that some work takes.</summary>
/// <param name="Seconds">Time on the clock.</param>
/// <param name="ProcessorSeconds">Time of all cores together.</param>
internal readonly record struct WorkCost(double Seconds, double ProcessorSeconds)
{
    public static WorkCost operator +(WorkCost a, WorkCost b) => new(a.Seconds + b.Seconds, a.ProcessorSeconds + b.ProcessorSeconds);

    public static WorkCost operator -(WorkCost a, WorkCost b) => a + (b * -1);

    public static WorkCost operator *(WorkCost cost, double factor) => new(cost.Seconds * factor, cost.ProcessorSeconds * factor);

    /// <summary>Reads both clocks of this process. The difference of two readings is the cost of the work between them.</summary>
    public static WorkCost Read(TimeProvider time) =>
        new(time.GetTimestamp() / (double)time.TimestampFrequency, Environment.CpuUsage.TotalTime.TotalSeconds);
}
