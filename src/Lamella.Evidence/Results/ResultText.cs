namespace Lamella.Evidence;

/// <summary>Writes the main results of studies as a table for terminals and pipes, at most 100 columns wide.</summary>
public static class ResultText
{
    private const int MaxWidth = 100, CellWidth = 25;

    /// <summary>The most hospitals whose own models each get a row.</summary>
    private const int MaxListed = 6;

    /// <summary>Writes the result of each arm, then the answer of a study that trains models.</summary>
    public static void Write(TextWriter output, StudyProtocol protocol, StudyComparisons study)
    {
        if (OverallResult.Of(protocol, study) is { } overall)
        {
            WriteLines(output, overall.Headline);
            output.WriteLine();
        }

        if (study.Summaries.FirstOrDefault(s => s is { Scope: ScopeNames.Pooled, Sites: not null }) is not null)
        {
            WriteTallied(output, protocol, study);
            if (study.Warning is { } warning)
                WriteLines(output, EventDescriber.Plain(warning));
            return;
        }

        if (study.Models is { } models)
            WriteModels(output, protocol, study, models);
        WriteTable(output, [("mean (interval)", study)], protocol.MainSites.Length);
        if (protocol.IsEvaluation)
            return;
        output.WriteLine();
        var mean = MeanOf(study);
        var reason = mean is { IsUnfinished: true } or { IsOverfitted: true } ? " " + TrainingAdvice.ForUnfinished(protocol, mean)
            : mean is { Verdict: VerdictKind.NotShown, PerSeed.Length: < MeanDifference.MinSeeds and var seeds }
                ? $" An answer needs at least {MeanDifference.MinSeeds} seeds; this study has {seeds}." : "";
        WriteLines(output, StudyVerdict.GetHeadline(VerdictOf(study), mean, study.Metric, protocol) + reason);
        if (OwnModelComparer.GetBlockingReason(protocol) is { } alone)
            output.WriteLine(alone);
        if (study.SlideEffect is { } effect)
            WriteLines(output, $"{SlidesVerdict.GetHeadline(effect)} {SlidesVerdict.GetEvidence(effect, protocol.Task)}");
        else if (study.Models?.Single(m => m.Name == study.Model).OverClinical is { } gain)
            WriteLines(output, SlidesVerdict.GetHeadline(gain, new(gain.Sites, protocol)));
    }

    /// <summary>Writes studies side by side, three at a time.</summary>
    /// <param name="studies">Names, as short as possible, and results.</param>
    public static void Write(TextWriter output, IReadOnlyList<(string Name, StudyComparisons Study)> studies)
    {
        foreach (var some in studies.Chunk((MaxWidth / CellWidth) - 1))
        {
            WriteTable(output, some);
            WriteRow(output, "verdict",
                some.Select(s => JsonNamingPolicy.KebabCaseLower.ConvertName($"{VerdictOf(s.Study)}").Replace('-', ' ')));
            output.WriteLine();
        }
    }

    private static void WriteTallied(TextWriter output, StudyProtocol protocol, StudyComparisons study)
    {
        ArmSummary? Find(string scope) => study.Summaries.FirstOrDefault(s => s.Arm == ArmNames.Federated && s.Scope == scope);
        var (shown, external) = (study.Models?.Single(m => m.Name == study.Model), Find(ScopeNames.External));
        WriteRow(output, ReportFormat.Metric(study.Metric).Replace("\u00B2", "2"),
            ["all patients", "within hospitals", external is null ? "" : "external hospitals"]);
        foreach (var (name, all, within) in study.Models?.Select(m => (m.Name + (m.IsPrimary ? " (primary)" : ""), m.Overall, m.Within))
            ?? [("federated", Find(ScopeNames.Pooled), Find(ScopeNames.WithinSites))])
            WriteRow(output, name, [Value(all), Value(within), external is not null && all?.Strategy == external.Strategy ? Value(external)
                : ""]);
        output.WriteLine();
        string Behind(ArmComparison? gain) => gain is null ? ""
            : $" Difference: {Difference(gain)}, within {TalliedVerdict.DescribePart(gain.Sites, gain.N, protocol)}.";
        var mean = MeanOf(study);
        WriteLines(output, StudyVerdict.GetHeadline(VerdictOf(study), mean, study.Metric, protocol) + Behind(mean)
            + (mean is { IsUnfinished: true } ? " " + TrainingAdvice.ForUnfinished(protocol, mean) : ""));
        if (study.SlideEffect is { } effect)
            WriteLines(output, $"{SlidesVerdict.GetHeadline(effect)} {SlidesVerdict.GetEvidence(effect, protocol.Task)}");
        else if (shown?.OverClinical is { } slides)
            WriteLines(output, SlidesVerdict.GetHeadline(slides, new(slides.Sites, protocol)) + Behind(slides));
    }

    private static void WriteModels(TextWriter output, StudyProtocol protocol, StudyComparisons study, ImmutableArray<ModelResult> models)
    {
        // Of four columns, the line has no room for the mean over hospitals; the primary model's follows in the next table.
        var columns = ModelColumn.List(models, protocol);
        if (columns.Count == MaxWidth / CellWidth)
            columns.RemoveAt(1);
        WriteRow(output, "model", columns.Select(c => c.Head));
        foreach (var model in models)
            WriteRow(output, model.Name + (model.IsPrimary ? " (primary)" : ""), columns.Select(c => c.Of(model)).Select(Value));
        output.WriteLine();
        output.WriteLine($"The {models.Single(m => m.Name == study.Model).Description}:");
    }

    private static string Difference(ArmComparison? difference) => difference is { Mean: not null }
        ? Value(ReportFormat.Difference(difference.Mean), difference.Low, difference.High, isSigned: true) : "-";

    /// <param name="hospitals">The hospitals that could be in a mean; 0 if unknown.</param>
    private static void WriteTable(TextWriter output, (string Name, StudyComparisons Study)[] studies, int hospitals = 0)
    {
        var arms = studies.Select(s => MainScope(s.Study).ToList()).ToList();
        WriteRow(output, ReportFormat.Metric(studies[0].Study.Metric).Replace("\u00B2", "2"), studies.Select(s => s.Name));
        foreach (var (arm, strategy) in arms.SelectMany(a => a).Select(a => (a.Arm, a.Strategy)).Distinct()
            .Where(a => hospitals <= MaxListed || ArmNames.SiteOf(a.Arm) is null).OrderBy(a => ArmNames.OrderOf(a.Arm)))
        {
            WriteRow(output, Name(arm, strategy), arms.Select(a => Value(a.Find(x => x.Arm == arm && x.Strategy == strategy))));
        }

        WriteRow(output, "seeds", arms.Select(a => $"{a.Select(x => x.Seeds).DefaultIfEmpty().Max()}"));
        if (arms.Exists(a => a.Exists(x => x.Sites is not null)))
            WriteRow(output, "hospitals in the mean",
                arms.Select(a => a.Max(x => x.Sites)).Select(inMean => inMean < hospitals ? $"{inMean} of {hospitals}" : $"{inMean}"));
        WriteRow(output, "test patients", arms.Select(a => $"{a.Select(x => x.N).DefaultIfEmpty().Max()}"));
        if (studies.Any(s => MeanOf(s.Study) is not null))
            WriteRow(output, "federated - own models", studies.Select(s => Difference(MeanOf(s.Study))));
        foreach (var (name, study) in studies.Where(s => s.Study.Warning is not null))
        {
            foreach (var line in Wrap((studies.Length > 1 ? name + " " : "") + study.Warning))
                output.WriteLine(EventDescriber.Plain(line));
        }
    }

    /// <summary>Gets the arms as means over hospitals; with totals, or where only one trains, on all test patients.</summary>
    private static IEnumerable<ArmSummary> MainScope(StudyComparisons study)
    {
        var isTallied = study.Summaries.Any(s => s is { Scope: ScopeNames.Pooled, Sites: not null });
        var scope = !isTallied && study.Summaries.Any(s => s.Scope == ScopeNames.MeanOfSites) ? ScopeNames.MeanOfSites : ScopeNames.Pooled;
        return study.Summaries.Where(s => s.Scope == scope);
    }

    /// <summary>Gets the comparison that answers the study: the first strategy's.</summary>
    private static ArmComparison? MeanOf(StudyComparisons study) =>
        study.Comparisons.FirstOrDefault(c => c.Against == StudyComparisons.OwnModel && c.Scope == ScopeNames.MeanOfSites);

    private static VerdictKind VerdictOf(StudyComparisons study) =>
        MeanOf(study) is { Mean: not null } mean ? mean.Verdict ?? VerdictKind.NotShown : VerdictKind.Unknown;

    private static string Name(string arm, string? strategy) => strategy is not null ? $"{arm} ({strategy})"
        : arm == ArmNames.OwnModels ? "own models" : ArmNames.SiteOf(arm) is { } site ? $"{site} alone" : arm;

    private static string Value(ArmSummary? arm) => arm is null ? "-" : arm.Withheld is not null ? "withheld"
        : Value(ReportFormat.Value(arm.Mean), arm.Low, arm.High, isSigned: false);

    private static string Value(string value, double? low, double? high, bool isSigned) =>
        Value((value, low is null ? null : ReportFormat.Range(low, high, isSigned)));

    private static string Value((string Value, string? Range) figure) =>
        figure.Range is null ? figure.Value : $"{figure.Value} ({figure.Range.Replace(" to ", "..")})";

    private static void WriteRow(TextWriter output, string label, IEnumerable<string> cells) => output.WriteLine(Plain(
        string.Concat(cells.Prepend(label).Select(c => (c.Length < CellWidth ? c : c[..(CellWidth - 4)] + "...").PadRight(CellWidth)))
            .TrimEnd()));

    private static void WriteLines(TextWriter output, string text)
    {
        foreach (var line in Wrap(text))
            output.WriteLine(Plain(line));
    }

    private static IEnumerable<string> Wrap(string text)
    {
        while (text.Length > MaxWidth && Math.Max(text.LastIndexOf(' ', MaxWidth), text.IndexOf(' ')) is >= 0 and var end)
        {
            yield return text[..end];
            text = text[(end + 1)..];
        }

        yield return text;
    }

    /// <summary>Replaces characters that some terminals do not show.</summary>
    private static string Plain(string text) => text.Replace('\u2212', '-').Replace('\u2013', '-').Replace('\u2019', '\'');
}
