namespace Lamella.Evidence;

/// <summary>Lists what a reader must not conclude from a study.</summary>
internal static class StudyLimits
{
    /// <summary>The last limit of every study.</summary>
    public const string Research = "This is research. The model is not a medical device. Do not use it for decisions about patients.";

    /// <summary>Minimum number of events and non-events advised for validating a model (Collins et al. 2016, Stat Med 35:214).</summary>
    public const int EnoughEvents = 100;

    public static IEnumerable<string> List(ReportView view)
    {
        IEnumerable<string> limits = [.. ListOfData(view), .. HospitalLimits.List(view), .. ListOfTraining(view)];
        if (!view.HasResults)
            return [view.Findings.Accuracy!.Headline, .. limits, Research];
        return [.. limits, .. new TotalsLimits(view).List(), Research];
    }

    private static IEnumerable<string> ListOfData(ReportView view)
    {
        var protocol = view.Protocol;
        if (view.Course.SyntheticData)
        {
            yield return "The patients or tissue are computer-generated. The results say nothing about real patients; they only show that "
                + "the software works.";
        }

        if (protocol.Reporting.PermuteOutcome)
            yield return "This is a negative control: outcomes were shuffled before training, so every value should be near chance.";
        if (view.HasResults && TotalsLimits.IsAtChance(view.Figures, view.Findings.Model))
        {
            yield return "The model may tell patients apart no better than chance. This study does not show that its scores say anything "
                + "about a patient.";
        }

        if (protocol.Inputs.Bags?.Extraction is { IsBuiltIn: true })
            yield return StudyExtraction.BuiltInLimit;
        if (new StudyWords(protocol).CompetingEvents is { } competing)
            yield return competing;

        // A simulation has no records of an earlier study.
        if (!view.IsSimulated && UpdateWords.Describe(protocol) is { } update)
            yield return update;
    }

    private static IEnumerable<string> ListOfTraining(ReportView view)
    {
        if (!view.Setting.IsTest)
            return view.Protocol.Texts.ListLimits(view).Concat(ListOfRuns(view));
        if (view.IsLocal)
        {
            const string LeftOut =
                "Patients whose slides trained the model were left out. Another slide of such a patient is not recognised.";
            return view.Course.IsOverlapChecked ? [LeftOut] : [];
        }

        var seen = view.IsSimulated
            ? "A simulation cannot always tell whether the model was trained on some of these patients. If so, its results are too high."
            : "Each hospital left out the patients on whom it had trained the model in this federation. It cannot recognise those who "
                + "were used elsewhere, or under another id.";
        return [seen];
    }

    private static IEnumerable<string> ListOfRuns(ReportView view)
    {
        var runs = view.Course.Runs.Where(run => run.IsTested && run.ArmId == view.MainArm).ToList();
        var planned = view.Protocol.Seeds.Length;
        if (runs.Count < planned)
        {
            yield return $"The federated model has results for {runs.Count} of {ReportFormat.Count(planned, "planned run")}. "
                + "The others failed or have not been tested yet.";
        }

        if (runs.Count == 1)
        {
            yield return "The study was run once (one seed). Other random choices would move the figures, usually by less than their "
                + "intervals.";
        }

        var degraded = runs.Count(run => run.IsDegraded);
        if (degraded > 0)
            yield return $"In {ReportFormat.Count(degraded, "run")}, a hospital missed rounds of the training or of the analyses.";
    }
}
