namespace Lamella.Federation;

/// <summary>
/// How far the guarantee of one group of patients rests on hospitals that no roll call has confirmed. A coordinator could have invented
/// those, and would then know their noise.
/// </summary>
/// <param name="Named">The hospitals that share the group's noise.</param>
/// <param name="Confirmed">Those that are known to be real, with the hospital that asks.</param>
/// <param name="MaxAbsent">The most of them that an attempt may lack.</param>
internal sealed record NoiseReliance(int Named, int Confirmed, int MaxAbsent)
{
    /// <summary>Gets the hospitals whose noise the guarantee needs.</summary>
    public int Needed => NoiseShares.CountHonest(Named, Named);

    /// <summary>Gets the factor on the study's privacy cost if only the noise of confirmed hospitals counts; at least 1.</summary>
    public double CostFactor
    {
        get
        {
            // Each hospital adds 1 / h of the variance, so c hospitals give the cost h / c. An attempt that lacks a confirmed hospital
            // lowers both by one, which raises a ratio above 1.
            var absent = Math.Min(MaxAbsent, Confirmed - 1);
            var sharing = NoiseShares.CountHonest(Named, Named - absent);
            return Math.Max(1, (double)sharing / (Confirmed - absent));
        }
    }

    /// <summary>Finds the least certain group with patients of a hospital; null if no guarantee covers them.</summary>
    /// <param name="confirmed">The hospitals whose keys it has confirmed.</param>
    public static NoiseReliance? Find(TrainingPlan plan, SiteId site, IEnumerable<SiteId> confirmed)
    {
        if (!plan.HasGuarantee(site))
            return null;

        var real = confirmed.Append(site).ToHashSet();
        var training = plan.Study.MainSites;
        var groups = new List<NoiseReliance>();
        foreach (var sites in plan.Groups.HeldOut.Select(plan.Groups.ListSites).Prepend(training).Where(sites => sites.Contains(site)))
        {
            // The quorum keeps training hospitals in an attempt, but none that only test.
            var absentTraining = sites.Any(training.Contains) ? Math.Max(0, training.Length - plan.Sum.MinSites) : 0;
            var testing = sites.Except(training).Count();
            groups.Add(new NoiseReliance(sites.Length, sites.Count(real.Contains), absentTraining + testing));
        }

        return groups.MaxBy(group => (group.CostFactor, group.Named));
    }
}
