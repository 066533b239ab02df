namespace Lamella.Evidence;

/// <summary>The answer of a study that only tests a finished model: how well it does on average, and at each hospital.</summary>
internal static class EvaluationResult
{
    /// <summary>Reads the answer.</summary>
    /// <param name="others">Further sentences.</param>
    public static StudyVerdict Of(ReportView view, IEnumerable<string> others)
    {
        var hospitals = view.Protocol.MainSites.Select(site => (Name: view.SiteName(site.Value),
            Result: view.Summary(ArmNames.Federated, view.Main, ScopeNames.Site(site)))).Where(h => h.Result?.Mean is not null).ToList();
        var mean = view.Summary(ArmNames.Federated, view.Main, view.MainScope);
        return new StudyVerdict(VerdictKind.Unknown, hospitals.Count == 0 || mean?.Mean is null ? "No hospital has a result yet."
            : $"The model reached {view.MetricName} {Show(mean)} "
                + (hospitals.Count == 1 ? $"at {hospitals[0].Name}."
                    : $"on average over {new HospitalShare(hospitals.Count, view.Protocol)}."),
            [.. hospitals.Select(h => $"{h.Name}: {Show(h.Result!)}, {ReportFormat.Count(h.Result!.N, "patient")}."), .. others]);
    }

    /// <summary>
    /// Gives the mean of a finished model over hospitals an interval that follows from theirs (Zou and Donner 2008), so that it is the same
    /// where patients stay at the hospitals. Changes no other study.
    /// </summary>
    /// <param name="summaries">The model at each hospital, and its mean.</param>
    public static ImmutableArray<ArmSummary> AddInterval(StudyProtocol protocol, ImmutableArray<ArmSummary> summaries)
    {
        if (!protocol.IsEvaluation)
            return summaries;
        var sites = summaries.Where(s => ScopeNames.SiteOf(s.Scope) is not null && s is { Mean: not null, Low: not null }).ToList();
        double Side(Func<ArmSummary, double?> end) => Math.Sqrt(sites.Sum(s => Math.Pow((end(s) - s.Mean)!.Value, 2))) / sites.Count;
        return [.. summaries.Select(s => s.Scope != ScopeNames.MeanOfSites || s.Sites != sites.Count ? s
            : s with { Low = s.Mean - Side(x => x.Low), High = s.Mean + Side(x => x.High) })];
    }

    public static string Show(ArmSummary result) => ReportFormat.Value(result.Mean)
        + (result.Low is null ? "" : $" ({100 * (result.Level ?? 0.95):0.#} % interval {ReportFormat.Range(result.Low, result.High)})");
}
