namespace Lamella.Federation;

/// <summary>
/// The tallies that a group adds when its totals are exact. Their rule is: plan with noise, count exactly, and tie an outcome to no group
/// that is smaller than the smallest cell (docs/explanations/tally.md).
/// </summary>
internal sealed class ExactTallies
{
    /// <summary>The round after that of the figure by which the primary model is chosen, counted without the vote.</summary>
    public const int PrimaryRound = RangeTally.Round + 3;

    /// <summary>The tally that shows that the hospitals took the model for the primary one.</summary>
    public const string PrimaryName = "primary";

    private readonly EffectPlan effects;

    public ExactTallies(StudyProtocol model, ExactBins bins, EffectPlan effects)
    {
        this.effects = effects;
        Characteristics = new ExactCharacteristics(model, bins.SmallestCell);
        if (model.Task is MulticlassTask)
            Confusion = new ExactConfusion(model.Task.Outputs, bins.SmallestCell);
        if (model.Task is SurvivalTask task)
            Survival = new ExactSurvival(task, bins, effects.RiskGroups!);
        else
            Ranges = new JoinedRanges(model, bins);
        Subgroups = new SubgroupCounts(effects.Subgroups, (IOutcomeCells?)Survival ?? Ranges!, bins.SmallestCell);
    }

    public ExactCharacteristics Characteristics { get; }

    public JoinedRanges? Ranges { get; }

    public ExactConfusion? Confusion { get; }

    public ExactSurvival? Survival { get; }

    public SubgroupCounts Subgroups { get; }

    /// <summary>Adds these tallies to the noisy ones. Those that depend on the choice of the primary model wait for it.</summary>
    public List<Tally> Extend(List<Tally> noisy)
    {
        var tallies = noisy.ConvertAll(tally => tally.Use == TallyUse.NoisyOutcomes ? tally with { Round = PrimaryRound } : tally);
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
