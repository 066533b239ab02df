namespace Lamella.Evidence;

/// <summary>Lists the limits that come with masked sums: their noise, what is withheld, and that nobody can check them.</summary>
internal sealed class SumLimits(ResultIndex results)
{
    private readonly StudyProtocol protocol = results.Protocol;
    private readonly TalliedFigures totals = results.Model.ReadTotals()!;

    public IEnumerable<string> List()
    {
        foreach (var limit in DescribeRetraining().Concat(DescribeNoise()))
            yield return limit;
        yield return results.Basis.Words.OriginOfTotals;
        if (results.Model.Attempts > 1)
            yield return "If a patient withdrew consent during the study, the numbers that her hospital signed still count her.";
        if (MeasuredLimits.OfStrategies(results) is { } strategies)
            yield return strategies;
    }

    private IEnumerable<string> DescribeRetraining()
    {
        if (results.Model.Withheld is { Counts.IsEmpty: false })
        {
            yield return "Some counts, means or curves are withheld, because their difference from an earlier study would describe a few "
                + $"patients. Members of the consortium find them in {FileAudiences.MembersReport}.";
        }

        if (!totals.Tally.AssumedShares.IsEmpty)
        {
            yield return "Where the public report withholds a group\u2019s outcomes, its intervals assume the first study\u2019s share of "
                + "each outcome, or equal shares. They still allow for the variance that was measured.";
        }
    }

    private IEnumerable<string> DescribeNoise()
    {
        var groups = results.Model.ListGroups().Where(group => !group.HasOnlySize).ToList();
        var reasons = ExactText.ExplainNoise(protocol, groups).ToList();
        var isAllExact = totals.Plan.Exact is not null && reasons.Count == 0;
        return isAllExact ? [] : reasons.Concat(protocol.Texts.ListLimitsOfTotals());
    }
}
