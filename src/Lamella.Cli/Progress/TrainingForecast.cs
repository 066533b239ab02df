namespace Lamella.Cli;

/// <summary>
/// Estimates the time left for one model of a study. Units count by their cost, and an arm that can stop early is expected to run as long
/// as it did under other seeds. Not thread-safe.
/// </summary>
/// <param name="units">Total number of units, including those of arms that are planned later.</param>
internal sealed class TrainingForecast(int units, TimeProvider time)
{
    private static readonly TimeSpan MinMeasured = TimeSpan.FromSeconds(5);

    private readonly List<Arm> arms = [];
    private readonly Dictionary<string, Arm> byLabel = [];
    private long? started;
    private double work;

    public int Units => units;

    /// <summary>Gets the number of units that are finished or no longer needed.</summary>
    public int FinishedUnits { get; private set; }

    public void Plan(PlannedArm plan) => arms.Add(byLabel[plan.Label] = new Arm(plan));

    public void FinishUnit(string label, int done, int total)
    {
        if (!byLabel.ContainsKey(label))
            Plan(new PlannedArm(label, label, total, UnitCost: 1, CanStopEarly: false));
        var arm = byLabel[label];
        FinishedUnits += done - arm.Done;
        arm.Done = done;

        // The first unit includes starting the engine, so the measurement begins after it.
        work += started is null ? 0 : arm.Plan.UnitCost;
        started ??= time.GetTimestamp();
    }

    public void FinishArm(string label)
    {
        if (!byLabel.Remove(label, out var arm))
            return;
        arm.IsFinished = true;
        FinishedUnits += arm.Plan.Units - arm.Done;
    }

    /// <summary>Describes the time left, after a comma; empty until the speed is measured.</summary>
    public string DescribeTimeLeft()
    {
        if (work == 0 || FinishedUnits >= units || time.GetElapsedTime(started!.Value) is var elapsed && elapsed < MinMeasured)
            return "";
        var lengths = arms.Where(a => a.IsFinished && a.Done > 0).ToLookup(a => a.Plan.Kind, a => a.Done);
        var left = byLabel.Values.Sum(a => a.Plan.UnitCost
            * (lengths[a.Plan.Kind].Where(n => a.Plan.CanStopEarly && n >= a.Done).DefaultIfEmpty(a.Plan.Units).Average() - a.Done));
        var planned = arms.Sum(a => a.Plan.Units);
        left += Math.Max(0, units - planned) * arms.Sum(a => a.Plan.Units * a.Plan.UnitCost) / planned;
        var seconds = elapsed.TotalSeconds * left / work;
        var isBound = byLabel.Values.Any(a => a.Plan.CanStopEarly && !lengths.Contains(a.Plan.Kind));
        return $", {(isBound ? "up to" : "about")} {(seconds < 90 ? $"{seconds:F0} s" : $"{seconds / 60:F0} min")} left";
    }

    private sealed class Arm(PlannedArm plan)
    {
        public PlannedArm Plan => plan;

        public int Done { get; set; }

        public bool IsFinished { get; set; }
    }
}
