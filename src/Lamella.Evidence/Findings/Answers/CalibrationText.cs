namespace Lamella.Evidence;

/// <summary>Says whether a group's predictions match its outcomes, and warns where they are clearly off.</summary>
/// <param name="place">Whom a warning is about, after a space; may be empty.</param>
internal sealed class CalibrationText(StudyProtocol protocol, PredictionCurves curves, string place = "")
{
    /// <summary>Ends a warning that a hospital's own intercept can correct.</summary>
    public const string AdjustmentOffer = "A hospital can adjust them to its own patients, with the option --adjust.";

    /// <summary>Risks and slopes that are off by less than this factor mislead nobody much.</summary>
    private const double MaxFactor = 1.5;

    /// <summary>A mean number is off if it misses by this share of the outcome's declared spread.</summary>
    private const double MaxShift = 0.5;

    /// <summary>Widens a 95 % interval to 99 %, because a study compares several groups and classes.</summary>
    private const double Widening = 2.576 / Interval.Z95;

    private bool IsNumber => protocol.Task is RegressionTask;

    private string Predictions => IsNumber ? "predictions" : "predicted risks";

    /// <summary>Gets the slope if it is far from 1.</summary>
    private MeanInterval? OddSlope => curves.CalibrationSlope is { Mean: > MaxFactor or < 1 / MaxFactor } slope ? slope : null;

    private string SlopeName => curves.IsSlopeOfGroups ? "calibration slope, estimated from groups of patients," : "calibration slope";

    /// <summary>Lists the warnings, the hardest test first. A group's warning speaks for its hospitals only if each has one.</summary>
    public static IEnumerable<ReportWarning> ListWarnings(ReportView view) => ListHardestFirst(view).SelectMany(group =>
    {
        var ofGroup = Of(view, group).ListWarnings().ToList();
        var byHospital = (group.CalibrationByHospital ?? []).Select(fit => Warn(view, fit).ToList()).ToList();
        var isCommon = ofGroup.Count > 0 && byHospital.TrueForAll(own => own.Count > 0);
        return isCommon ? ofGroup : byHospital.SelectMany(own => own).Concat(ofGroup);
    });

    public static IEnumerable<string> ListLimits(ReportView view) =>
        ListHardestFirst(view).SelectMany(group => Of(view, group).ListLimits());

    /// <summary>Formats an observed or expected value: a share in per cent, or a number.</summary>
    public static string Format(TaskSpec task, double? value) =>
        task is RegressionTask ? $"{FirstTable.Short(value!.Value)}".Replace('-', '\u2212') : $"{100 * value:0} %";

    /// <summary>Says in which time a survival study's events are counted.</summary>
    public static string DescribePeriod(StudyProtocol protocol, ObservedExpected compared) =>
        compared.Time is { } time ? $"within {TimeUnit.Of(protocol).Describe(time)}" : "during follow-up";

    public static string DescribeRescaling(Rescaling rescaling) =>
        $"The released model is rescaled: its raw output is multiplied by {rescaling.Factor:0.00}, and shifted. These patients cannot "
        + "test the result.";

    /// <summary>Gives the comparisons and the slope as sentences.</summary>
    /// <param name="rescaling">That which followed from these patients; null for none.</param>
    public IEnumerable<string> Describe(Rescaling? rescaling)
    {
        if (rescaling is not null)
        {
            if (curves.CalibrationSlope is { } before)
                yield return $"Before rescaling, the {SlopeName} is {Show(before)}; 1 is ideal.";
            yield return DescribeRescaling(rescaling);
            yield break;
        }

        foreach (var compared in curves.ObservedExpected)
            yield return Compare(compared);
        if (curves.CalibrationSlope is { } slope)
            yield return $"The {SlopeName} is {Show(slope)}; {Interpret(slope)}.";
    }

    public IEnumerable<ReportWarning> ListWarnings()
    {
        foreach (var compared in curves.ObservedExpected.Where(IsClearlyOff))
        {
            var ofClass = protocol.Task is MulticlassTask ? $" of {ReportFormat.Quote(compared.Name)}" : "";
            var finding = $"The {Predictions}{ofClass} are too {(compared.Expected < compared.Observed.Mean ? "low" : "high")}{place}.";
            var warning = Warn(finding, Compare(compared));
            yield return protocol.Task is BinaryTask ? warning with { Text = $"{warning.Text} {AdjustmentOffer}" } : warning;
        }

        if (OddSlope is { } slope && IsClear(slope))
            yield return Warn($"The {Predictions} {StateFault(slope)}{place}.", $"The {SlopeName} is {Show(slope)}.");
    }

    /// <summary>Lists a slope that is far from 1, but too uncertain for a warning. One that may also be 0 is worth no word.</summary>
    public IEnumerable<string> ListLimits()
    {
        if (OddSlope is not { Low: > 0 } slope || IsClear(slope))
            yield break;
        yield return $"The {Predictions} may be too {NameFault(slope)}{place}: the calibration slope is {Show(slope)}. Check them on "
            + "further patients before you take them at face value.";
    }

    private static IEnumerable<GroupFindings> ListHardestFirst(ReportView view) =>
        view.Findings.Groups.Skip(1).Concat(view.Findings.Groups.Take(1));

    private static CalibrationText Of(ReportView view, GroupFindings group)
    {
        var place = view.Findings.Groups.Length == 1 ? "" : $" {GroupWords.Of(group).Place}";
        if (group.Rescaling is not { Factor: var factor })
            return new(view.Protocol, group.Curves, place);

        // Rescaling has matched the outcomes in all, but not the events up to some time.
        var slope = group.Curves.CalibrationSlope;
        var left = group.Curves with
        {
            CalibrationSlope = MeanInterval.Create(slope?.Mean / factor, slope?.Low / factor, slope?.High / factor),
            ObservedExpected = group.Curves.ObservedExpected.RemoveAll(compared => compared.Time is null),
        };
        return new(view.Protocol, left, $"{place} even after rescaling");
    }

    /// <summary>Each further hospital is a further chance of a false warning, so a slope must be clear at 99 % too.</summary>
    private static IEnumerable<ReportWarning> Warn(ReportView view, HospitalFit fit)
    {
        var slope = fit.CalibrationSlope;
        var isClear = Math.Abs((slope?.Mean ?? 1) - 1) > Widening * (slope?.High - slope?.Low) / 2;
        var curves = new PredictionCurves(0) { ObservedExpected = fit.ObservedExpected, CalibrationSlope = isClear ? slope : null };
        return new CalibrationText(view.Protocol, curves, $" at {view.SiteName(fit.Site.Value)}").ListWarnings();
    }

    private static bool IsClear(MeanInterval slope) => slope.Low > 1 || slope.High < 1;

    private static string NameFault(MeanInterval slope) => slope.Mean > 1 ? "cautious" : "extreme";

    private static string StateFault(MeanInterval slope) =>
        slope.Low > 0 ? $"are too {NameFault(slope)}" : "may be unrelated to the outcome";

    private static string Show(MeanInterval slope) => ReportFormat.WithInterval(slope, ReportFormat.Value);

    private string Interpret(MeanInterval slope)
    {
        if (!IsClear(slope))
            return "1 is ideal";

        var side = slope.Mean > 1 ? "above" : "below";
        return $"{side} 1, the {Predictions} {StateFault(slope)}";
    }

    private static ReportWarning Warn(string finding, string evidence)
    {
        var text = $"{finding} {evidence} Do not take them at face value before they are recalibrated.";
        return new ReportWarning(WarningKind.Calibration, text) { Brief = finding };
    }

    private string Compare(ObservedExpected compared)
    {
        var expected = Format(protocol.Task, compared.Expected);
        var observed = ReportFormat.WithInterval(compared.Observed, value => Format(protocol.Task, value));
        if (IsNumber)
            return $"The mean prediction is {expected}, and the observed mean is {observed}.";

        var outcome = ReportFormat.Quote(compared.Name);
        if (protocol.Task is SurvivalTask)
            outcome = $"the event {DescribePeriod(protocol, compared)}";
        return $"The model expected {expected} of the patients to have {outcome}, and {observed} were observed.";
    }

    private bool IsClearlyOff(ObservedExpected compared)
    {
        var observed = compared.Observed.Mean;
        var expected = compared.Expected;
        var nearEnd = expected < observed ? compared.Observed.Low : compared.Observed.High;
        if (!(Math.Abs(observed - expected) > Widening * Math.Abs(observed - nearEnd!.Value)))
            return false;
        if (IsNumber)
            return Math.Abs(observed - expected) > MaxShift * TallyPlan.ScaleOf(protocol).Spread;

        // A common outcome is judged by those who do not have it.
        return DiffersMuch(observed, expected) || DiffersMuch(1 - observed, 1 - expected);

        static bool DiffersMuch(double first, double second) => Math.Max(first, second) > MaxFactor * Math.Min(first, second);
    }
}
