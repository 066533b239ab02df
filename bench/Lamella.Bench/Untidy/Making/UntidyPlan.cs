using static Lamella.Bench.UntidyWay;

namespace Lamella.Bench;

/// <summary>A cohort of a seed, and the ways in which it is saved.</summary>
internal sealed record UntidyPlan(ulong Seed, CohortKind Kind, IReadOnlyList<UntidyWay> Ways)
{
    private const int MinPatients = 40, MaxPatients = 120, MaxOfSecond = 80, MinWays = 3, MaxWays = 9;

    /// <summary>Sets the seeds of second cohorts apart from all that a command line can name.</summary>
    private const ulong SecondSeeds = 1UL << 40;

    /// <summary>Gets the plan of the cohort that trained the model, whose columns a second cohort has; null for a first one.</summary>
    public UntidyPlan? Study { get; private init; }

    /// <summary>Gets whether it is the clean twin of a cohort.</summary>
    public bool IsClean { get; private init; }

    /// <summary>Gets whether all ways are unambiguous and lose nothing.</summary>
    public bool IsHarmless => Ways.All(way => WayRules.Of(way).Effect == WayEffect.Harmless);

    public bool HasSlideColumn => HasAny(FileNameColumn, PathsOfAnotherMachine, SlidesInOneCell, SpecimenInColumn, StainInColumn);

    /// <summary>Gets whether the table has a row for each slide, and not for each patient.</summary>
    public bool HasRowForEachSlide => (HasSlideColumn && !Has(SlidesInOneCell)) || HasAny(CaseBeforePatient, IdsWithSuffixes);

    public static UntidyPlan Draw(ulong seed)
    {
        var chance = new UntidyChance(seed, "plan");
        var kind = new CohortKind(
            Task: chance.Pick(CohortTask.Binary, CohortTask.Binary, CohortTask.SurvivalNumbers, CohortTask.SurvivalDates),
            HasSlides: chance.OneIn(2),
            HasSeveralSlides: chance.OneIn(2),
            PatientCount: chance.Between(MinPatients, MaxPatients))
        {
            HasDays = chance.OneIn(2),
            HasSexCodes = chance.OneIn(2),
            TileCount = chance.OneIn(6) ? 8 : 1,
        };
        return new UntidyPlan(seed, kind, DrawWays(kind, chance));
    }

    /// <summary>Draws a cohort of features that meets the model of this one.</summary>
    public UntidyPlan DrawSecond()
    {
        var seed = Seed + SecondSeeds;
        var chance = new UntidyChance(seed, "plan");
        var kind = Kind with { IsSecond = true, HasSlides = false, PatientCount = chance.Between(MinPatients, MaxOfSecond) };
        var ways = DrawWays(kind, chance);
        if (HasAny(StatedEvent, ReversedEvent, ShiftedEvent))
            ways.Add(StudyWithOtherCodes);
        if (HasAny(OutcomeSpellings, OutcomeLanguage))
            ways.Add(StudyWithWords);
        if (Has(SpecimenInColumn) && !ways.Contains(SpecimenInColumn))
            ways.Add(StudyWithCriterion);
        return new UntidyPlan(seed, kind, ways) { Study = this };
    }

    /// <summary>Gets the plan of the clean twin, which has features and a plain table.</summary>
    public UntidyPlan ToClean()
    {
        // These are no untidiness: a pilot trains by hospital, and takes the scale of a number from its name if it knows that.
        UntidyWay[] kept = [Hospitals, HeaderLanguage];
        var kind = Kind with { HasSlides = false };
        return this with { Kind = kind, Ways = [.. Ways.Intersect(kept)], IsClean = true, Study = Study?.ToClean() };
    }

    public bool Has(UntidyWay way) => Ways.Contains(way);

    public bool HasAny(params IEnumerable<UntidyWay> ways) => ways.Any(Has);

    public override string ToString()
    {
        var files = Kind.HasSlides ? "slides" : "features";
        var number = Kind.HasSeveralSlides ? "several" : "one";
        return $"{Kind.Task}, {Kind.PatientCount} patients, {files} ({number} each): {string.Join(", ", Ways)}";
    }

    private static List<UntidyWay> DrawWays(CohortKind kind, UntidyChance chance)
    {
        var candidates = chance.Shuffle(Enum.GetValues<UntidyWay>().Where(way => WayRules.Of(way).Fits(kind)));
        var costly = candidates.FindAll(way => WayRules.Of(way).Effect != WayEffect.Harmless);
        candidates.RemoveAll(costly.Contains);

        // Half of the cohorts have no way with a cost, and measure how often a command stops without need.
        // The others have few, because a stop for one cause hides what the command makes of the rest.
        var first = costly[..chance.Pick(0, 0, 0, 1, 1, 2)];
        if (first.Exists(way => WayRules.Of(way).Effect == WayEffect.Traceless))
            first = first[..1];

        var ways = new List<UntidyWay>();
        var count = chance.Between(MinWays, MaxWays);
        foreach (var way in first.Concat(candidates))
        {
            if (ways.Count < count && !ways.Exists(other => WayRules.Exclude(way, other)))
                ways.Add(way);
        }

        return [.. ways.Order()];
    }
}
