namespace Lamella.Bench;

/// <summary>The cohort of a seed, and the ways in which it is saved.</summary>
internal sealed record UntidyPlan(ulong Seed, CohortKind Kind, IReadOnlyList<UntidyWay> Ways)
{
    private const int MinPatients = 40, MaxPatients = 120, MinWays = 3, MaxWays = 9;

    /// <summary>Gets whether all ways are unambiguous and lose nothing.</summary>
    public bool IsHarmless => Ways.All(way => WayRules.Of(way).Effect == WayEffect.Harmless);

    /// <summary>Gets whether the table has a row for each slide, and not for each patient.</summary>
    public bool HasRowForEachSlide => Has(UntidyWay.FileNameColumn) || Has(UntidyWay.CaseBeforePatient);

    public static UntidyPlan Draw(ulong seed)
    {
        var chance = new UntidyChance(seed, "plan");
        var kind = new CohortKind(
            Task: chance.Pick(CohortTask.Binary, CohortTask.Binary, CohortTask.SurvivalNumbers, CohortTask.SurvivalDates),
            HasSlides: chance.OneIn(2),
            HasSeveralSlides: chance.OneIn(2),
            PatientCount: chance.Between(MinPatients, MaxPatients));

        // Half of the seeds begin with a way that has a cost. The others measure how often the command stops without need.
        var candidates = chance.Shuffle(Enum.GetValues<UntidyWay>().Where(way => WayRules.Of(way).Fits(kind)));
        var costly = candidates.FindAll(way => WayRules.Of(way).Effect != WayEffect.Harmless);
        var ways = new List<UntidyWay>();
        if (chance.OneIn(2))
            ways.Add(costly[0]);
        else
            candidates.RemoveAll(costly.Contains);

        var count = chance.Between(MinWays, MaxWays);
        foreach (var way in candidates)
        {
            if (ways.Count < count && !ways.Exists(other => other == way || WayRules.Exclude(way, other)))
                ways.Add(way);
        }

        return new UntidyPlan(seed, kind, [.. ways.Order()]);
    }

    public bool Has(UntidyWay way) => Ways.Contains(way);

    public override string ToString()
    {
        var files = Kind.HasSlides ? "slides" : "features";
        var number = Kind.HasSeveralSlides ? "several" : "one";
        return $"{Kind.Task}, {Kind.PatientCount} patients, {files} ({number} each): {string.Join(", ", Ways)}";
    }
}
