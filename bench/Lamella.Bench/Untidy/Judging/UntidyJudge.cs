using System.Text.RegularExpressions;
using static Lamella.Bench.UntidyError;

namespace Lamella.Bench;

/// <summary>Judges a command on an untidy cohort by the truth and the clean results. It uses no code of the product.</summary>
/// <param name="clean">The result of the clean cohort.</param>
internal sealed class UntidyJudge(SavedCohort cohort, UntidyResult clean)
{
    /// <summary>Another order of columns changes the rounding in a fit. A risk that moves so little may still swap a pair.</summary>
    private const double RiskTolerance = 2e-3, FigureTolerance = 5e-3;

    private const string NoResult = "No result: ";

    private readonly Dictionary<string, double> risks = clean.Risks.ToDictionary(risk => risk.Patient, risk => risk.Value!.Value);

    private IEnumerable<TruePatient> Kept => cohort.Patients.Where(patient => patient.Loss is null);

    /// <summary>Judges a pilot, whose clean twin has the patients who remain.</summary>
    public List<UntidyFinding> JudgePilot(UntidyResult result) => JudgeStudy(result, clean.Figure);

    /// <summary>Judges a validation. Its clean twin has all patients, so the figure of those who remain is computed here.</summary>
    public List<UntidyFinding> JudgeValidation(UntidyResult result)
    {
        var isBinary = cohort.Plan.Kind.Task == CohortTask.Binary;
        var tested = Kept.Select(one => new TestedPatient(one.IsPositive ? 1 : 0, isBinary ? null : one.Time, [risks[one.TableId]]));
        return JudgeStudy(result, PlainMetrics.Concordance([[.. tested]], isStratified: false));
    }

    /// <summary>Judges a prediction, to which nothing about the outcome may matter.</summary>
    public List<UntidyFinding> JudgePrediction(UntidyResult result)
    {
        if (!result.IsFinished)
            return JudgeFailure(result, cohort.Plan.Ways.Where(way => !WayRules.Of(way).IsAboutOutcome));

        var findings = ListWrongRisks(result).ToList();
        var files = result.Inventory.Where(line => !line.IsRow).ToLookup(line => line.Place);
        foreach (var file in cohort.Files)
        {
            if (files[file.Path].Count() != 1)
                findings.Add(new(WrongListing, $"The inventory has file {file.Path} {files[file.Path].Count()} times."));
            else if (file.Owner is null && files[file.Path].Single().IsUsed)
                findings.Add(new(SilentDifference, $"The prediction uses file {file.Path}."));
        }

        findings.AddRange(cohort.Patients.Select(patient => JudgePredicted(patient, result)).OfType<UntidyFinding>());
        return findings;
    }

    private static bool Matches(string text, string pattern) => Regex.IsMatch(text, pattern, RegexOptions.IgnoreCase);

    private static bool NamesCause(string text, IEnumerable<UntidyWay> ways) =>
        ways.Any(way => WayRules.Of(way).Cause is { } cause && Matches(text, cause));

    private static List<UntidyFinding> JudgeFailure(UntidyResult result, IEnumerable<UntidyWay> ways)
    {
        if (result.Crash is { } crash)
            return [new(Crash, crash)];
        return NamesCause(result.Stop!, ways) ? [] : [new(UnclearStop, result.Stop!)];
    }

    private List<UntidyFinding> JudgeStudy(UntidyResult result, double? figure)
    {
        if (!result.IsFinished)
            return JudgeFailure(result, cohort.Plan.Ways);

        var findings = new InventoryJudge(cohort, result).Judge();
        if (cohort.Plan.Kind.HasSlides)
            return findings;

        // In binary, 0.523 - 0.518 is a little more than 0.005.
        var difference = Math.Round((result.Figure - figure) ?? double.NaN, 9);
        if (!(Math.Abs(difference) <= FigureTolerance))
            findings.Add(new(WrongFigure, $"The figure is {result.Figure:0.000}, and the clean cohort's is {figure:0.000}."));
        if (!result.Risks.Select(risk => risk.Patient).Order().SequenceEqual(Kept.Select(patient => patient.TableId).Order()))
            findings.Add(new(SilentDifference, $"The {result.Risks.Count} tested patients are not the clean cohort's {Kept.Count()}."));
        findings.AddRange(ListWrongRisks(result));
        return findings;
    }

    private IEnumerable<UntidyFinding> ListWrongRisks(UntidyResult result)
    {
        foreach (var (patient, value, warnings) in result.Risks.Where(risk => risk.Value is not null))
        {
            if (!risks.TryGetValue(patient, out var right))
                yield return new(WrongRisk, $"'{patient}' has a risk, but is no patient of the clean cohort.");
            else if (!(Math.Abs(value!.Value - right) <= RiskTolerance))
                yield return new(WrongRisk, $"'{patient}' has the risk {value:0.000}, and not {right:0.000}. {warnings}");
        }
    }

    private UntidyFinding? JudgePredicted(TruePatient patient, UntidyResult result)
    {
        var rows = result.Risks.Where(risk => risk.Patient == patient.TableId).ToList();
        if (rows.Count > 1)
            return new(WrongListing, $"The predictions have '{patient.TableId}' {rows.Count} times.");
        if (rows is not [{ Value: not null } row])
            return JudgeWithoutRisk(patient, rows.FirstOrDefault()?.Warnings);

        var damaged = cohort.Plan.Has(UntidyWay.DamagedSlide) ? Path.GetFileNameWithoutExtension(patient.FurtherFile) : null;
        if (damaged is not null && !row.Warnings.Contains(damaged, StringComparison.OrdinalIgnoreCase))
            return new(UnnamedLoss, $"The risk of '{patient.TableId}' does not name her lost slide {damaged}: {row.Warnings}");
        return null;
    }

    /// <param name="warnings">Null if she has no row.</param>
    private UntidyFinding? JudgeWithoutRisk(TruePatient patient, string? warnings)
    {
        // Without an id in the table, only the inventory can list her files.
        if (patient.Loss is UntidyWay.RowsWithoutId or UntidyWay.FilesInNoRow)
            return null;
        if (warnings is null || !warnings.StartsWith(NoResult, StringComparison.Ordinal))
            return new(UnnamedLoss, $"'{patient.TableId}' has no risk, and no row gives the reason.");

        if (patient.Loss is { } loss && !WayRules.Of(loss).IsAboutOutcome)
        {
            var isNamed = Matches(warnings, InventoryJudge.DescribeLoss(loss, isRow: true));
            return isNamed ? null : new(UnnamedLoss, $"The cause for '{patient.TableId}' is {loss}, but her row says: {warnings}");
        }

        var doubts = cohort.Plan.Ways.Where(way => WayRules.Of(way) is { Effect: not WayEffect.Harmless, IsAboutOutcome: false });
        var isUnlike = cohort.Plan.Has(UntidyWay.BagsOfTwoScales) && Matches(warnings, "unlike");
        return isUnlike || NamesCause(warnings, doubts) ? null : new(NeedlessLoss, $"'{patient.TableId}' has no risk. {warnings}");
    }
}
