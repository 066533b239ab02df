using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>
/// Each sentence of the summary is of a kind that the bench can judge, and agrees with the inputs and the predictions. Claims and warnings
/// can be false by chance, so <see cref="NullAnswer"/> and <see cref="WarningRates"/> count those.
/// </summary>
internal sealed class SummaryRule : IShapeRule
{
    /// <summary>From this difference between the figures over all patients and within hospitals, the headline must give both.</summary>
    private const double HospitalGap = 0.02;

    private static readonly string[] KnownAnswers =
    [
        // FigureRule recomputes these.
        @"reached (AUC|C-index|R2) ", @"^The (AUC|C-index|R2) (is|ranges from) ",

        // These claim something.
        SlideClaim.Pattern, NullAnswer.SlidesHarm, "federated model is (better|worse|not inferior)",

        // These claim nothing.
        "[Tt]his study (has no|cannot say|does not show|does not test)", "[Tt]he comparison says little", "^No hospital has a result",
        "^Not known yet", "^Not tested", "patients (are enough|would narrow the interval)",
    ];

    public IEnumerable<string> Judge(StudyTrail trail) => trail.ReadAllResults().SelectMany(results => Judge(results, trail.Shape));

    private static IEnumerable<string> Judge(ResultFolder results, StudyShape shape)
    {
        var summary = results.Report.Summary;
        if (!summary.Opening.StartsWith("Outcome: ", StringComparison.Ordinal))
            yield return $"The summary opens with more than its outcome: {summary.Opening}";
        foreach (var answer in summary.Answers.Where(answer => !KnownAnswers.Any(pattern => Regex.IsMatch(answer, pattern))))
            yield return $"No rule judges the answer: {answer}";
        foreach (var warning in summary.Warnings.Where(warning => !KnownWarnings.IsKnown(warning)))
            yield return $"No rule judges the warning: {warning}";

        var isExternal = results.Report.Figures.Exists(figure => figure.Group == StatedFigure.External);
        var hasOnlyTraining = results.Tested.Count > 0 && results.Tested.TrueForAll(row => results.Trains[row.Hospital]);
        var deniesValidation = summary.Caveat.Contains("No external validation");
        if (deniesValidation ? isExternal : hasOnlyTraining)
            yield return $"The caveat is wrong about external hospitals: {summary.Caveat}";

        if (results.Report.Figures is not [var lead, ..] || !summary.Answers[0].Contains(" model on "))
            yield break;
        foreach (var fault in JudgeHeadline(summary.Answers[0], lead, shape).Concat(JudgeWithin(summary.Answers[0], lead, results, shape)))
            yield return $"{fault}: {summary.Answers[0]}";

        var events = results.SelectPatients(lead).Count(row => row.Outcome == 1);
        var stated = ReportPage.FindNumber(summary.FirstCaption, "# (positive patient|event)");
        var slack = summary.FirstCaption.Contains("About ") ? AllowedError.OfNoisyCount(shape, lead.Group) : 0;
        if (results.Tested.Count > 0 && Math.Abs(events - (stated ?? events)) > slack)
            yield return $"The first picture names {stated} events, but the predictions have {events}.";
    }

    private static IEnumerable<string> JudgeHeadline(string headline, StatedFigure lead, StudyShape shape)
    {
        var inputs = shape.Has(Trait.TableOnly) ? "clinical data" : "slides";
        if (shape.Has(Trait.TableAndSlides))
            inputs += " and clinical data";
        if (!headline.Contains($" model on {inputs} reached "))
            yield return $"The headline does not say that the model reads {inputs}";

        var aboveChance = lead.Low - (shape.Has(Trait.Number) ? 0 : 0.5);
        var admitsChance = headline.Contains("guessing");
        if (admitsChance ? aboveChance > AllowedError.Rounding : aboveChance < -AllowedError.Rounding)
            yield return "The headline's words about guessing contradict its interval";
    }

    /// <summary>The main results give the figure within hospitals too, where <see cref="FigureRule"/> recomputes it.</summary>
    private static IEnumerable<string> JudgeWithin(string headline, StatedFigure lead, ResultFolder results, StudyShape shape)
    {
        var within = results.Report.Figures.Find(figure => figure.Scope == StatedFigure.Within && figure.Group == lead.Group);
        if (ReportPage.FindNumber(headline, "within hospitals it is #") is { } stated && stated != within?.Value)
            yield return "The headline has another figure within hospitals than the main results";

        var isCrossValidated = lead.Scope == StatedFigure.Overall && results.Trains.ContainsValue(true);
        var isForecast = headline.Contains("the better forecast for a new hospital");
        if (isForecast && !isCrossValidated)
            yield return "The headline forecasts a new hospital, although held-out patients were tested";

        // A higher R squared within hospitals forgives each hospital's mean error, so it forecasts nothing.
        var gap = lead.Value - (within?.Value ?? lead.Value);
        var hospitalsDiffer = (shape.Has(Trait.Number) ? gap : Math.Abs(gap)) > HospitalGap + (2 * AllowedError.Rounding);
        if (isCrossValidated && hospitalsDiffer && !isForecast)
            yield return "The headline lacks the figure within hospitals";
    }
}
