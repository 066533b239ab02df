namespace Lamella.Evidence;

/// <summary>
/// Opens the totals of versions 2 and 3 of the analyses, so that finished studies keep their figures. No hospital sends them any more. A
/// group had noisy counts unless all agreed to exact ones, and in version 3 held-out patients had noise on every sum with their outcomes.
/// </summary>
internal static class StoredTotals
{
    /// <inheritdoc cref="ExactEvaluator(GroupEstimates, ImmutableArray{double}?)"/>
    public static IEvaluator Open(GroupEstimates group, ImmutableArray<double>? fixedCuts)
    {
        var isExact = ExactVote.HasPassed(group.Totals);
        var hidden = group.IsHeldOut && !group.Model.Analyses!.IsOfSecondVersion ? HiddenOutcomes.Of(group.Model.Task) : null;
        if (!isExact)
            group = group with { Totals = AddNoise(group.Totals) };
        if (hidden is not null)
            group = group with { Totals = hidden.Convert(group) };

        IEvaluator counted = isExact ? new ExactEvaluator(group, fixedCuts) : new NoisyEvaluator(group, fixedCuts, hidden is not null);
        return hidden is null || counted.Estimates.HasOnlySize ? counted : new HiddenEvaluator(counted, hidden);
    }

    private static TallyTotals AddNoise(TallyTotals totals) => totals with
    {
        ScoreNoise = Tally.SumNoise,
        FindNoise = name => totals.NoiseFactor * (name == ScoreBins.Patients ? Tally.CountNoise : Tally.SumNoise),
    };
}
