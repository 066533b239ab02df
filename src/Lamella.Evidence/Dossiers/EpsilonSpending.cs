namespace Lamella.Evidence;

/// <summary>Lists how a study spends its epsilon, from the sums that its hospitals send.</summary>
internal static class EpsilonSpending
{
    /// <returns>Null unless a guarantee covers all that leaves.</returns>
    public static IReadOnlyList<DossierShare>? List(StudyProtocol protocol)
    {
        if (protocol.Plan.Methods is not [PrivateRegression method])
            return null;
        var hasHeldOut = !protocol.Plan.Groups.HeldOut.IsEmpty;
        List<DossierShare> shares = [new("The hospital's number of training patients", TrainingPlan.CountShare, HeldOut: 0)];
        foreach (var sums in method.Recipe.Sums.GroupBy(sum => sum.Words, sum => sum.Share))
            shares.Add(new($"Fit: {sums.Key}", method.FitShare * sums.Sum(), HeldOut: 0));
        foreach (var sums in method.Tally!.Private!.Sums.GroupBy(sum => sum.Words, sum => sum.Share))
            shares.Add(new($"Report: {sums.Key}", method.ReportShare * sums.Sum(), hasHeldOut ? sums.Sum() : 0));
        return shares;
    }
}
