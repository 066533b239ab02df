namespace Lamella.Evidence;

/// <summary>Draws the figure on which each answer of the summary rests. An answer without a figure gets null.</summary>
internal sealed class SummaryPictures(ReportView view)
{
    private const int MaxHospitals = 6, MaxTissues = 3;

    private readonly ReportFindings findings = view.Findings;
    private readonly ImmutableArray<ReportedFigure> figures = view.Findings.Figures;

    /// <summary>Gets the group that the first sentence is about; null if the totals do not describe it.</summary>
    private GroupFindings? LeadingGroup
    {
        get
        {
            var heldOut = GroupWords.HeldOut.FirstOrDefault(words => view.FindAccuracy(words.Kind) is not null);
            return findings.Groups.FirstOrDefault(group => heldOut is null || group.Group == heldOut.Group);
        }
    }

    /// <summary>Gets whom the verdicts are about.</summary>
    private string JudgedPatients => view.Protocol.MainSites.Length < view.Protocol.Sites.Length || findings.Groups.Length > 1
        ? ReportFormat.Capital(GroupWords.Development.Name)
        : view.Setting.IsJoint ? "Within hospitals" : "All patients";

    public XElement? DrawAccuracy()
    {
        var group = LeadingGroup;
        var panel = group is null ? null : new CurvePanel(view, group);
        var curve = panel?.Draw();
        var caption = $"{ReportFormat.Capital(ModelWords.Describe(view.Protocol))}.";
        if (curve is not null)
            caption += findings.Groups.Length > 1 ? $" {panel!.Name}: {GroupWords.Of(group!).Name}." : $" {panel!.Name}.";
        caption += DescribeEvents(group);
        ForestRow[] rows = [.. ListAccuracies()];
        return Compose($"{caption} Bars: 95 % intervals.", curve, DrawMetric(rows));
    }

    public XElement? DrawUpdate()
    {
        if (findings.Update is not { Difference: { } difference } update)
            return null;

        var shown = $"{ReportFormat.Difference(difference.Mean)} ({ReportFormat.Range(difference.Low, difference.High, signed: true)})";
        var row = new ForestRow($"{update.Patients:#,0} new patients", difference, shown);
        var panel = DrawDifference(row);
        var earlier = $"The earlier model\u2019s {view.MetricName} was {UpdateAnswer.DescribeEarlier(update.Earlier!.Mean)}.";
        return Compose($"New minus earlier model; {ReportFormat.Level(update.Level)} interval. {earlier}", panel);
    }

    public XElement? DrawOwnModels()
    {
        if (figures.Find(FigureKind.MinusOwnModels) is not { } difference)
            return null;

        var caption = $"{view.Setting.Label} minus own models{DescribeInterval(difference)}{ExplainVerdict(view.Figures.OverOwn!)}";
        return Compose(caption, DrawDifference(difference));
    }

    public XElement? DrawElsewhere()
    {
        if (ElsewhereAnswer.Judge(view) is not { Value: { } value } difference)
            return null;

        var shown = $"{ReportFormat.Difference(value)} ({ReportFormat.Range(difference.Low, difference.High, signed: true)})";
        var place = difference.Scope == PatientScope.External ? "External hospitals" : "Hospitals left out";
        var row = new ForestRow(place, new MeanInterval(value, difference.Low, difference.High), shown);
        return Compose($"{view.Setting.Label} minus own models; 95 % interval.{ExplainVerdict(difference)}", DrawDifference(row));
    }

    public XElement? DrawSlides()
    {
        var heldOut = DrawHeldOutGain();
        var ofNumber = view.Protocol.Task is RegressionTask ? ", apart from the mean error" : "";
        var ofHeldOut = heldOut is null ? "" : $"Held out: with minus without slides{ofNumber}; 95 % interval. ";
        if ((figures.Find(FigureKind.SlideRatio) ?? figures.Find(FigureKind.SlideSlope)) is { } effect)
            return Compose(ofHeldOut + CaptionSlideEffect(effect), heldOut, DrawSlideEffect(effect));
        if (figures.Find(FigureKind.MinusClinicalModel) is { } difference)
        {
            var reason = ExplainVerdict(view.Figures.ShownModel!.OverClinical!);
            var caption = $"{ofHeldOut}With minus without slides{DescribeInterval(difference)}{reason}";
            return Compose(caption, heldOut, DrawDifference(difference));
        }

        var group = LeadingGroup;
        if (group?.Figures.Find(FigureKind.ClinicalModel) is not { } clinical)
            return null;
        var words = GroupWords.Of(group);
        ForestRow[] rows = [ToRow("With slides", figures.Find(words.Kind)), ToRow("Clinical data alone", clinical) with { Kind = "local" }];
        return Compose($"{ReportFormat.Capital(words.Name)}; 95 % intervals.", DrawMetric(rows));
    }

    public XElement? DrawRival()
    {
        if (view.Figures.Rival?.Difference is not { } difference)
            return null;

        var shown = $"{ReportFormat.Difference(difference.Mean)} ({ReportFormat.Range(difference.Low, difference.High, signed: true)})";
        var row = new ForestRow(view.Figures.Rival.IsExternal ? "External patients" : "Training patients", difference, shown);
        return Compose("Model minus column, among those with a value; 95 % interval.", DrawDifference(row));
    }

    public XElement? DrawTissue()
    {
        var tissue = findings.Tissue!;
        var rows = tissue.Effects.Take(MaxTissues).Select(TissueSection.ToRow)
            .Select(row => row with { Name = $"{row.Name} ({row.Note})", Note = "" });
        var hospitals = new HospitalShare(tissue.Reviews.Length, view.Hospitals.Length);
        var caption = (tissue.Reviews.IsEmpty ? "" : view.Setting.IfSeveral($"Reviewed at {hospitals}; ")) + "95 % intervals.";
        if (TissueAnswer.DescribeKappas(tissue.Reviews.Select(review => review.Kappa)) is { } agreement)
            caption += $" {agreement}";
        if (tissue.Model is { } other)
            caption += $" Model: {other}.";
        if (tissue.Question is { IsPrespecified: false })
            caption += " Exploratory.";
        if (tissue.Reviews.Any(review => review.IsAutomatic))
            caption += " A program named tiles.";
        if (view.Protocol.IsPrivate)
            caption += " Outside the privacy guarantee.";
        return Compose(caption, new ForestPlot("Excess among 100 decisive tiles", reference: 0).DrawPanel([.. rows]));
    }

    private static XElement? Compose(string caption, params XElement?[] panels) =>
        Array.TrueForAll(panels, panel => panel is null) ? null : El("figure", El("div", panels), El("figcaption", caption));

    private static string DescribeInterval(ReportedFigure figure) =>
        figure.Low is null ? "." : $"; {ReportFormat.Level(figure.Level)} interval.";

    private static ForestRow ToRow(string name, ReportedFigure? figure) => figure?.Value is { } value
        ? new ForestRow(name, new MeanInterval(value, figure.Low, figure.High), ReportFormat.Value(value))
        : new ForestRow(name, Estimate: null, "no figure");

    private static ForestRow ToEffectRow(string name, ReportedFigure effect)
    {
        if (effect.Kind == FigureKind.SlideRatio)
            return ForestRow.Of(name, new OddsRatio(effect.Value!.Value, new Interval(effect.Low!.Value, effect.High!.Value)));

        var range = effect.Low is null ? "" : $" ({ReportFormat.Range(effect.Low, effect.High, signed: true)})";
        return ToRow(name, effect) with { Shown = ReportFormat.Difference(effect.Value) + range };
    }

    /// <summary>Says what decided besides the dotted line, after a space; empty if nothing did.</summary>
    private string ExplainVerdict(ArmDifference difference)
    {
        if (difference.IsUnfinished)
            return " Training had not finished.";
        if (difference.Verdict == VerdictKind.NotInferior)
            return $" Margin: \u2212{view.Protocol.Reporting.Verdict!.Margin:0.###}.";
        return difference is { IsAtChance: true, Low: > 0 } ? " Not shown to beat chance." : "";
    }

    /// <summary>Counts the events of a group, after a space; empty if it has no such count.</summary>
    private string DescribeEvents(GroupFindings? group)
    {
        if (group is not { Outcomes: [_, var events] })
            return "";

        var about = group.IsExact ? "" : "About ";
        var noun = view.Protocol.Task is SurvivalTask ? "event" : "positive patient";
        return $" {about}{ReportFormat.Count(events, noun)}.";
    }

    /// <summary>Lists each group, the strictest test first. The leading group also has its figures for comparison.</summary>
    private IEnumerable<ForestRow> ListAccuracies()
    {
        var main = GroupWords.Development with { Name = GroupWords.NameMain(view.Protocol) };
        var asked = GroupWords.ListHeldOut(view.Protocol).Append(main)
            .Where(words => figures.Any(figure => figure.Kind == words.Kind))
            .ToList();
        var leading = asked.Find(words => view.FindAccuracy(words.Kind) is not null) ?? main;
        foreach (var words in asked)
        {
            // The patients of a study with one group need no name, so its bar is named by what the model reads.
            var isOnly = asked.Count == 1 && view.Protocol.Sites.Length == 1;
            var name = isOnly ? view.Protocol.Inputs.Name : words.Name;
            yield return ToRow(ReportFormat.Capital(name), figures.Find(words.Kind));
            if (words != leading)
                continue;

            var details = LeadingGroup?.Figures ?? [];
            string Name(string part) => isOnly ? ReportFormat.Capital(part) : $"\u2003{part}";
            if (details.Find(FigureKind.WithinHospitals) is { } within)
                yield return ToRow(Name("within hospitals"), within) with { Kind = "pooled" };
            var slides = details.Find(FigureKind.SlidesAlone);
            if (slides is not null)
                yield return ToRow(Name("slides alone"), slides) with { Kind = "ensemble" };
            if ((slides is null ? FindClinical(words.Scope) : details.Find(FigureKind.ClinicalModel)) is { } clinical)
                yield return ToRow(Name("clinical data alone"), clinical) with { Kind = "local" };
        }
    }

    private ReportedFigure? FindClinical(PatientScope scope)
    {
        if (view.ClinicalModel?.Find(scope) is not { } known)
            return null;
        return new(FigureKind.ClinicalModel, Method: "") { Value = known.Value, Low = known.Low, High = known.High, Level = known.Level };
    }

    private XElement? DrawMetric(ForestRow[] rows) => ForestPlot.OfMetric(view).DrawPanel(rows);

    private XElement? DrawDifference(ForestRow row) => new ForestPlot($"Difference in {view.MetricName}", reference: 0).DrawPanel(row);

    private XElement? DrawDifference(ReportedFigure difference)
    {
        var hospitals = new HospitalShare(difference.Hospitals, view);
        var row = ToEffectRow(hospitals.IsPart ? $"{hospitals}" : JudgedPatients, difference);
        return DrawDifference(row);
    }

    /// <summary>Draws what the slides gain for the held-out patients who answer; null without any.</summary>
    private XElement? DrawHeldOutGain()
    {
        if (new HeldOutSlides(findings).Group is not { } group || HeldOutSlides.FindGain(group) is not { } gain)
            return null;
        return DrawDifference(ToEffectRow(ReportFormat.Capital(GroupWords.Of(group).Name), gain));
    }

    /// <summary>The held-out ratio decides the words only where the training patients say yes, and the gain does not.</summary>
    private XElement? DrawSlideEffect(ReportedFigure effect)
    {
        List<ForestRow> rows = [ToEffectRow(JudgedPatients, effect)];
        var heldOut = new HeldOutSlides(findings);
        var isOpen = effect.Verdict == VerdictKind.Better && findings.Slides!.Verdict == VerdictKind.NotShown;
        if (isOpen && heldOut.Group is { } group && heldOut.FindRatio(group)?.GetRatio() is { } ratio)
            rows.Insert(0, ForestRow.Of(ReportFormat.Capital(GroupWords.Of(group).Name), ratio));

        var isRatio = effect.Kind == FigureKind.SlideRatio;
        var name = isRatio ? ReportFormat.Capital(ReportFormat.RatioName(view.Protocol.Task)) : "Change of the outcome";
        return new ForestPlot($"{name} per standard deviation", GetNoEffect(effect)).DrawPanel([.. rows]);
    }

    private string CaptionSlideEffect(ReportedFigure effect)
    {
        var caption = $"Adjusted for {new AdjustmentText(view.Protocol, dropped: []).Terms}{DescribeInterval(effect)}";
        if (view.Figures.SlideEffect?.Class is { } clearest)
            caption += $" Class: {clearest}.";
        if (effect.High < GetNoEffect(effect))
            caption += " The score points the wrong way.";
        return caption;
    }

    private static int GetNoEffect(ReportedFigure effect) => effect.Kind == FigureKind.SlideRatio ? 1 : 0;

    public XElement? DrawHospitals()
    {
        var known = view.Protocol.MainSites.Select(site => figures.Find(site)).OfType<ReportedFigure>();
        var rows = known.OrderByDescending(figure => figure.Value).Select(one => ToRow(view.SiteName(one.Sites!.Value[0]), one)).ToArray();
        if (rows.Length > MaxHospitals)
            return Compose("The highest and the lowest result; 95 % intervals.", DrawMetric([rows[0], rows[^1]]));
        return Compose("Bars: 95 % intervals.", DrawMetric(rows));
    }
}
