namespace Lamella.Evidence;

/// <summary>
/// The answer in plain language: is the federated model better for the hospitals' patients than their own models? Simulated and deployed
/// studies answer alike.
/// </summary>
/// <param name="Kind">The kind of answer.</param>
/// <param name="Headline">The answer in one line.</param>
/// <param name="Sentences">The details.</param>
internal sealed record StudyVerdict(VerdictKind Kind, string Headline, ImmutableArray<string> Sentences)
{
    /// <summary>Gets the hospitals behind the answer.</summary>
    public HospitalShare Share { get; init; }

    /// <summary>Reads the answer from the comparison with the hospitals' own models.</summary>
    public static StudyVerdict Of(ReportView view)
    {
        if (view.Protocol.IsEvaluation)
            return EvaluationResult.Of(view, [.. LeftOut(view), .. Others(view), .. Open(view)]);
        if (view.OwnModels.FirstOrDefault(c => c.Scope == ScopeNames.MeanOfSites) is not { Mean: not null } mean)
            return new StudyVerdict(VerdictKind.Unknown, view.Basis.IsComplete(view)
                ? GetHeadline(VerdictKind.Unknown) : "It is too early to say whether training together helps.",
                [GetUnknownReason(view), .. Others(view), .. External(view), .. Open(view)]);
        var kind = mean.Verdict ?? VerdictKind.NotShown;
        return new StudyVerdict(kind, GetHeadline(kind, mean, view.Metric, view.Protocol),
            [
                Difference(view, mean), Reason(view, mean, kind) + Near(view, mean, kind), .. Named(view), .. LeftOut(view),
                .. Others(view), .. External(view), .. Open(view),
            ])
        {
            Share = new(mean.Sites, view.Protocol),
        };
    }

    /// <summary>Gets the answer in one line, after a warning where the federated model may be no better than chance.</summary>
    /// <param name="mean">The comparison that answers the study; null if there is none.</param>
    /// <param name="metric">The study's first metric.</param>
    public static string GetHeadline(VerdictKind kind, ArmComparison? mean, string metric, StudyProtocol protocol) =>
        (mean?.IsAtChance is not true ? ""
        : $"The federated model may not tell the outcomes apart: its {ReportFormat.Metric(metric)} may be {ReportFormat.Chance(metric)} "
            + "or lower. "
            + (kind == VerdictKind.Worse ? "" : "So the comparison says little. ")) + GetHeadline(kind, new(mean?.Sites, protocol));

    /// <summary>Gets the answer in one line.</summary>
    public static string GetHeadline(VerdictKind kind, HospitalShare share = default) => kind switch
    {
        VerdictKind.Better or VerdictKind.Worse => share.Answer(kind == VerdictKind.Better ? "Yes" : "No", "on average over the hospitals, "
            + $"the federated model is {(kind == VerdictKind.Better ? "better" : "worse")} for their patients than their own models."),
        VerdictKind.NotInferior => share.Answer(null, "The federated model is not inferior to the hospitals\u2019 own models. "
            + "This study does not show that it is better."),
        VerdictKind.NotShown => share.Answer(null,
            "This study does not show whether the federated model is better for the hospitals\u2019 patients than their own models."),
        _ => "This study cannot say whether training together helps.",
    };

    private static string Difference(ReportView view, ArmComparison mean)
    {
        var hospitals = view.OwnModels.Where(c => c.Scope != ScopeNames.MeanOfSites && c.IsOutOfMean is null).ToList();
        double? Level(Func<ArmComparison, ArmSummary?> find) => OwnModelComparer.Mean(hospitals.Select(h => find(h)?.Mean));
        return $"On each hospital\u2019s own test patients the federated model ({view.Main}) reached {view.MetricName} "
            + $"{ReportFormat.Value(Level(h => view.Summary(ArmNames.Federated, view.Main, h.Scope!)))} and the hospital\u2019s own model "
            + $"{ReportFormat.Value(Level(h => view.Summary(h.Arm, null, h.Scope!)))}, averaged over "
            + $"{new HospitalShare(mean.Sites, view.Protocol)} with {ReportFormat.Count(mean.N, "test patient")}, and "
            + $"{ReportFormat.Count(mean.PerSeed.Length, "seed")}. "
            + $"The difference is {ReportFormat.Difference(mean.Mean)}{DescribeInterval(mean)}.";
    }

    /// <summary>Gets the interval of a difference in brackets; empty if it has none.</summary>
    public static string DescribeInterval(ArmComparison mean) =>
        mean.Low is null ? "" : $" ({100 * (mean.Level ?? 0.95):0.#} % interval {ReportFormat.Range(mean.Low, mean.High, signed: true)})";

    public static string Reason(ReportView view, ArmComparison mean, VerdictKind kind) => kind switch
    {
        VerdictKind.Better or VerdictKind.Worse =>
            "By the protocol\u2019s rule the interval"
            + $"{(!view.Protocol.Plan.HasTotals ? ", which covers chance in training and in the choice of patients," : "")} must not "
            + "include 0.",
        _ when mean.Verdict is null => !view.Protocol.Plan.HasTotals ? view.Basis.Words.NoInterval : "An interval needs the totals.",
        _ when mean.IsUnfinished is true && !view.Protocol.Plan.HasTotals && view.Model.Curves.All(p => p.Loss is null) =>
            "No hospital reported its training loss, so nobody can tell whether training had come to its end. "
                + "Allow the metric training-loss in the hospitals\u2019 policies.",
        _ when mean.IsUnfinished is true => TrainingAdvice.ForUnfinished(view.Model.DeclaredProtocol ?? view.Protocol, mean),
        _ when !view.Protocol.Plan.HasTotals && mean.PerSeed.Length < MeanDifference.MinSeeds =>
            $"An answer needs at least {MeanDifference.MinSeeds} seeds; this study has {mean.PerSeed.Length}.",
        VerdictKind.NotShown when mean.IsAtChance is true =>
            "By the protocol\u2019s rule, a model that may be no better than chance is never called better or not inferior.",
        VerdictKind.NotInferior => "The interval includes 0 and lies above "
            + $"\u2212{view.Protocol.Reporting.Verdict!.Margin:0.###}, the difference that the protocol calls unimportant.",
        _ => DescribePower(mean),
    };

    /// <summary>Says which differences a study without an answer could have shown.</summary>
    public static string DescribePower(ArmComparison mean) => "The interval includes 0. " + (mean.Detectable < 1
        ? $"A study of this size shows a true difference of {ReportFormat.Value(mean.Detectable)} in 4 of 5 cases; a smaller one may exist."
        : "This study is too small to show a difference.");

    /// <summary>Warns where the end of the interval that decides lies close to its limit.</summary>
    public static string Near(ReportView view, ArmComparison mean, VerdictKind kind)
    {
        const double Share = 0.1;
        var distance = kind switch
        {
            VerdictKind.Better => mean.Low,
            VerdictKind.Worse => -mean.High,
            VerdictKind.NotInferior => mean.Low + view.Protocol.Reporting.Verdict!.Margin,
            _ => null,
        };
        return distance < Share * (mean.High - mean.Low)
            ? " It ends close to the limit that decides: with other seeds the answer may differ." : "";
    }

    /// <summary>Names hospitals that the federated model serves clearly better or worse than their own.</summary>
    private static IEnumerable<string> Named(ReportView view)
    {
        foreach (var (kind, word) in new[] { (VerdictKind.Better, "better"), (VerdictKind.Worse, "worse") })
        {
            var named = view.OwnModels.Where(c => c.Scope != ScopeNames.MeanOfSites && c.Verdict == kind)
                .Select(c => view.SiteName(ScopeNames.SiteOf(c.Scope!)!)).ToList();
            if (named.Count > 0)
                yield return $"Clearly {word} served than by their own model, also after correction for the number of hospitals: "
                    + $"{string.Join(", ", named)}.";
        }

        string Names(Func<ArmComparison, bool> isNamed) => string.Join(", ", view.OwnModels
            .Where(c => c is { Verdict: null, Low: null } && isNamed(c)).Select(c => view.SiteName(ScopeNames.SiteOf(c.Scope!) ?? "")));
        if (view.OwnModels[0].Verdict is null)
            yield break;
        if (Names(c => c.IsOutOfMean is null) is { Length: > 0 } few)
            yield return $"Too few patients of an outcome were tested for an answer of their own: {few}.";
        var judged = view.OwnModels.Where(c => c.IsOutOfMean is null).Select(c => c.Scope).ToList();
        if (string.Join(", ", view.Protocol.Sites.Where(s => s.Role == SiteRole.Train && !judged.Contains(ScopeNames.Site(s.Id)))
            .Select(s => view.SiteName(s.Id.Value))) is { Length: > 0 } absent)
            yield return "Not in the mean, since results are missing, or withheld because fewer than "
                + $"{Math.Max(2, view.Protocol.Reporting.MinimumCell)} patients of an outcome were tested: {absent}.";
    }

    public static IEnumerable<string> LeftOut(ReportView view)
    {
        if (view.Metric != MetricNames.R2 && view.Summary(ArmNames.LeftOut, view.Main, ScopeNames.MeanOfSites) is { Mean: not null } left)
            yield return $"At hospitals that were left out of training, each in turn, the federated model reached {view.MetricName} "
                + $"{ReportFormat.Value(left.Mean)} ({ReportFormat.Range(left.Low, left.High)}), averaged over "
                + $"{new HospitalShare(left.Sites, view.Protocol)}.";
    }

    private static IEnumerable<string> Others(ReportView view)
    {
        var isFederated = OwnModelComparer.GetBlockingReason(view.Protocol) is null;
        if (isFederated && view.Comparison(ArmNames.Ensemble) is { Mean: not null } ensemble)
            yield return "Simply averaging the predictions of the hospitals\u2019 own models, which needs no federated training, "
                + $"{Versus(view, ensemble)}";
        if (isFederated && view.Comparison(ArmNames.Pooled) is { Mean: not null } pooled)
            yield return $"Pooling all data in one place, which only a simulation can do, {Versus(view, pooled)}";
        if (view.Overall is null && view.Summary(ArmNames.Federated, view.Main, view.MainScope) is { Mean: { } value } mean
            && new HospitalShare(mean.Sites, view.Protocol) is var share
            && OverallResult.Explain(view.Metric, value, share.IsPart ? $" at {share}" : "") is { } meaning)
            yield return meaning;
    }

    public static string Versus(ReportView view, ArmComparison comparison)
    {
        var reached = ReportFormat.Value(view.Summary(comparison.Arm, null, view.MainScope)?.Mean);
        if (comparison.IsUnfinished is true)
            return $"reached {reached}; {(comparison.IsOverfitted is true ? "the model overfits" : "training had not come to its end")}, "
                + "so the difference says nothing.";
        if (comparison.Low is null)
            return $"reached {reached}; federated minus that is {ReportFormat.Difference(comparison.Mean)}.";
        var link = view.Model.Figures is null ? "; federated" : ". Without the noise of the totals, federated";
        var clear = comparison.Low > 0 || comparison.High < 0;
        return $"reached {reached}{link} minus that is {ReportFormat.Difference(comparison.Mean)} (95 % interval "
            + $"{ReportFormat.Range(comparison.Low, comparison.High, signed: true)}"
            + (clear ? ")." : "), so the study does not show a difference.");
    }

    private static IEnumerable<string> External(ReportView view)
    {
        foreach (var site in view.Protocol.Sites.Where(s => s.Role == SiteRole.External).OrderBy(s => s.Id))
        {
            if (view.Summary(ArmNames.Federated, view.Main, ScopeNames.Site(site.Id)) is { Mean: { } value } summary)
                yield return $"At {view.SiteName(site.Id.Value)}, which did not train, the federated model reached {view.MetricName} "
                    + $"{ReportFormat.Value(value)} on {ReportFormat.Count(summary.N, "test patient")}.";
        }
    }

    /// <summary>Lists hospitals whose results are missing or incomplete, and why.</summary>
    private static IEnumerable<string> Open(ReportView view)
    {
        var open = view.Basis.ScoringStatuses.Where(
            t => t.RequestedModels > 0 && (t.ReportedModels < t.RequestedModels || t.Withheld.Length > 0)).ToList();
        if (open.Count > 0)
            yield return "Missing or incomplete results: "
                + $"{string.Join("; ", open.Select(t => $"{view.SiteName(t.Site.Value)} ({DeployedSites.DescribeProgress(t)})"))}.";
    }

    private static string GetUnknownReason(ReportView view)
    {
        if (view.Model.Results.Runs.All(r => r.Arm != ArmNames.Federated))
            return view.Basis.Words.NoRun;
        if (OwnModelComparer.GetBlockingReason(view.Protocol) is { } reason)
            return reason;
        if (!view.Protocol.Baselines.Local)
            return "The protocol does not include hospitals\u2019 own models, so the federated model has nothing to be compared with.";
        if (view.Protocol.Plan.HasTotals)
            return TalliedVerdict.NoTotals;
        return "No hospital has results for both the federated model and its own model under every seed. Results are pending, withheld, "
            + $"or undefined: all of its test patients have the same outcome, or a model gave no finite score.";
    }
}
