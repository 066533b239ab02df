namespace Lamella.Federation;

/// <summary>
/// The exact counts of a group. Their rule is: plan with noise, count exactly, and tie an outcome to no group that is smaller than the
/// smallest cell (docs/explanations/tally.md).
/// </summary>
internal sealed class ExactTallies
{
    /// <summary>The round in which the primary model's outcomes are counted, without the vote.</summary>
    public const int PrimaryRound = RangeTally.Round + 3;

    /// <summary>The tally that shows that the hospitals took the model for the primary one.</summary>
    private const string PrimaryName = "primary";

    private readonly EffectPlan effects;

    public ExactTallies(StudyProtocol model, ScoreBins scores, EffectPlan effects)
    {
        var bins = new ExactBins(model, scores);
        this.effects = effects;
        Bins = bins;
        Characteristics = new ExactCharacteristics(model, bins.SmallestCell);
        if (model.Task is MulticlassTask)
            Confusion = new ExactConfusion(model.Task.Outputs, bins.SmallestCell);
        if (model.Task is SurvivalTask task)
            Survival = new ExactSurvival(task, bins, effects.RiskGroups!);
        else
            Ranges = new JoinedRanges(model, bins);
        Subgroups = new SubgroupCounts(effects.Subgroups, (IOutcomeCells?)Survival ?? Ranges!, bins.SmallestCell);
    }

    public ExactBins Bins { get; }

    public ExactCharacteristics Characteristics { get; }

    public JoinedRanges? Ranges { get; }

    public ExactConfusion? Confusion { get; }

    public ExactSurvival? Survival { get; }

    public SubgroupCounts Subgroups { get; }

    /// <summary>Gets whether a group's totals have counted outcomes by the model's score.</summary>
    public static bool IsOfPrimary(TallyTotals totals) => totals.Find(PrimaryName) is [> 0];

    public List<Tally> Declare()
    {
        var tallies = Bins.Declare().ToList();
        tallies.Add(Tally.OfExactOutcomes(PrimaryName, PrimaryRound, cells: 1, words: "", (_, _) => [1]));
        tallies.AddRange(Characteristics.Declare());
        tallies.AddRange(Ranges?.Declare() ?? []);
        tallies.AddRange(Confusion?.Declare() ?? []);
        tallies.AddRange(Survival?.Declare() ?? []);
        tallies.AddRange(Subgroups.Declare());
        tallies.AddRange(effects.Alone.Append(effects.Adjusted).OfType<StratifiedFit>().Select(fit => fit.DeclareSize()));
        return tallies;
    }
}
