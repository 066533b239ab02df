namespace Lamella.Bench;

/// <summary>The choices that shape a study, and which of their traits go together.</summary>
internal static class ShapeChoices
{
    /// <summary>The splits other than <see cref="Trait.External"/>, and the group that goes only with them.</summary>
    private static readonly Trait[] WithoutExternal =
        [Trait.DraftedSplit, Trait.OwnSplit, Trait.OwnSplitWithVal, Trait.SplitByHospital, Trait.LaterValidation, Trait.AlsoExternal];

    /// <summary>Each trait with those that it excludes, because no user can ask for both.</summary>
    private static readonly Dictionary<Trait, Trait[]> Conflicts = new()
    {
        [Trait.TableOnly] =
        [
            Trait.OneVector, Trait.DraftedNetwork, Trait.OtherNetwork, Trait.TwoBlocks, Trait.IncludedBiopsies, Trait.FilteredBiopsies,
            Trait.Immunostains, Trait.CopiedSlides, Trait.GrowingTable,
        ],
        [Trait.SlidesOnly] = [Trait.RareCode, Trait.MissingValues, Trait.Include, Trait.FewerPredictors, Trait.AdjustFor],
        [Trait.Number] = [Trait.RareClass, Trait.AdjustFor, Trait.MergedClasses],
        [Trait.Classes] = [Trait.AdjustFor, Trait.MergedClasses],
        [Trait.Survival] = [Trait.MergedClasses],
        [Trait.NoNetwork] = [Trait.NamedPrimary],
        // The made-up vectors have four features, too few to tell a copy from a coincidence.
        [Trait.OneVector] = [Trait.NamedPrimary, Trait.CopiedSlides],
        [Trait.FromAnswers] = [Trait.OwnSplit, Trait.OwnSplitWithVal, Trait.SplitByHospital],
        [Trait.FromTable] = [Trait.WithoutHospital],
        [Trait.OnlySimulated] = [Trait.Processes, Trait.FirstPolicy, Trait.SecondPolicy, Trait.ThirdPolicy],
        [Trait.SmallStudy] = [Trait.Thirty],
        [Trait.ManyColumns] = [Trait.SlidesOnly],
        [Trait.AlsoExternal] = [Trait.DraftedSplit, Trait.External, Trait.LaterValidation, Trait.FromAnswers],
        [Trait.SlidesHelpInTraining] =
            [Trait.TableOnly, Trait.SlidesOnly, Trait.NoSignal, Trait.HospitalSignal, Trait.ClinicalSignal, .. WithoutExternal],
        [Trait.StrongPredictor] = [Trait.TableOnly, Trait.SlidesOnly, Trait.NoSignal, Trait.HospitalSignal, Trait.RealSignal],
        [Trait.OtherPrevalence] = WithoutExternal,
    };

    /// <summary>The conflicts in both directions.</summary>
    private static readonly Dictionary<Trait, Trait[]> Excluded = Enum.GetValues<Trait>().ToDictionary(trait => trait, ListExcluded);

    /// <summary>Gets the choice that is drawn first, because its traits decide several others.</summary>
    public static (Trait Trait, int Weight)[] Twists { get; } =
        [(Trait.NoTwist, 20), (Trait.SlidesHelpInTraining, 1), (Trait.StrongPredictor, 1), (Trait.OtherPrevalence, 2)];

    /// <summary>Gets each choice as its traits, with the weights by which they are drawn.</summary>
    public static IReadOnlyList<(Trait Trait, int Weight)[]> All { get; } =
    [
        [(Trait.Binary, 3), (Trait.Classes, 2), (Trait.Survival, 2), (Trait.Number, 2)],
        [(Trait.TableOnly, 6), (Trait.SlidesOnly, 1), (Trait.TableAndSlides, 4)],
        [(Trait.NoNetwork, 20), (Trait.OneVector, 60), (Trait.DraftedNetwork, 10), (Trait.OtherNetwork, 1)],
        [(Trait.NothingRare, 1), (Trait.RareClass, 1), (Trait.RareCode, 1)],
        [(Trait.Complete, 2), (Trait.MissingValues, 1), (Trait.MissingOutcomes, 1)],
        [(Trait.Two, 10), (Trait.Three, 39), (Trait.Thirty, 1)],
        [(Trait.Even, 1), (Trait.Lopsided, 1)],
        [(Trait.NoOddHospital, 3), (Trait.OnePatient, 1), (Trait.OneOutcome, 1)],
        [
            (Trait.DraftedSplit, 5), (Trait.OwnSplit, 1), (Trait.OwnSplitWithVal, 1), (Trait.SplitByHospital, 1), (Trait.External, 2),
            (Trait.LaterValidation, 1),
        ],
        [(Trait.FromTable, 2), (Trait.FromAnswers, 1)],
        [(Trait.NoPrivacy, 5), (Trait.Privacy, 1)],
        [
            (Trait.Unedited, 6), (Trait.Include, 1), (Trait.FewerPredictors, 1), (Trait.AdjustFor, 1), (Trait.WithoutHospital, 1),
            (Trait.NamedPrimary, 1), (Trait.MergedClasses, 1), (Trait.OtherNumbers, 1), (Trait.OnlySimulated, 1),
        ],
        [(Trait.StartingPolicy, 21), (Trait.FirstPolicy, 1), (Trait.SecondPolicy, 1), (Trait.ThirdPolicy, 1)],
        [(Trait.RealSignal, 1), (Trait.NoSignal, 1), (Trait.HospitalSignal, 1), (Trait.ClinicalSignal, 1)],
        [(Trait.Simulated, 999), (Trait.Processes, 1)],
        [(Trait.ManyColumns, 1), (Trait.FewColumns, 2)],
        [(Trait.NoSecondGroup, 2), (Trait.AlsoExternal, 1)],
        [(Trait.OneSlide, 4), (Trait.TwoBlocks, 1), (Trait.IncludedBiopsies, 1), (Trait.FilteredBiopsies, 1), (Trait.Immunostains, 1)],
        [(Trait.NoCopies, 2), (Trait.CopiedSlides, 1)],
        [(Trait.FixedTable, 4), (Trait.GrowingTable, 1)],
        [(Trait.UsualSize, 1), (Trait.SmallStudy, 1)],
        Twists,
    ];

    /// <summary>Lists the pairs of traits that one study can have.</summary>
    public static IEnumerable<Trait[]> ListPairs() =>
        from first in Enum.GetValues<Trait>()
        from second in Enum.GetValues<Trait>()
        where first < second && IsFeasible([first, second])
        select new[] { first, second };

    /// <summary>Gets whether the traits go together, and leave a trait for every other choice.</summary>
    public static bool IsFeasible(IReadOnlyCollection<Trait> traits)
    {
        var excluded = traits.SelectMany(trait => Excluded[trait]).ToHashSet();
        if (excluded.Overlaps(traits))
            return false;
        foreach (var choice in All)
        {
            if (choice.Count(option => traits.Contains(option.Trait)) > 1)
                return false;
            if (choice.All(option => excluded.Contains(option.Trait)))
                return false;
        }

        return true;
    }

    private static Trait[] ListExcluded(Trait trait) =>
        [.. Conflicts.GetValueOrDefault(trait, []), .. Conflicts.Keys.Where(other => Conflicts[other].Contains(trait))];
}
