namespace Lamella.Evidence;

/// <summary>Lists what a reader must not conclude from a study.</summary>
internal static class StudyLimits
{
    /// <summary>The last limit of every study.</summary>
    public const string Research = "This is research. The model is not a medical device. Do not use it for decisions about patients.";

    /// <summary>Minimum number of events and non-events advised for validating a model (Collins et al. 2016, Stat Med 35:214).</summary>
    internal const int EnoughEvents = 100;

    internal const string Simulated =
        "All sites were simulated on one computer. The results cover the method and the data, not networks, firewalls or staff.";

    internal const string ConstantHazard =
        "The predicted survival assumes a constant hazard. Its calibration was measured at one time, and only for whole risk groups.";

    internal const string Ranks =
        "The model ranks patients by risk. It gives no probability of survival, and its calibration was not measured.";

    /// <summary>Lists the limits that do not depend on the totals.</summary>
    internal static List<string> OfEveryStudy(ResultIndex results, bool isAtChance)
    {
        var protocol = results.Protocol;
        var limits = new List<string>();
        if (results.Model.SyntheticData)
        {
            limits.Add("The patients or tissue are computer-generated. The results say nothing about real patients; they only show that "
                + "the software works.");
        }

        if (protocol.Reporting.PermuteOutcome)
            limits.Add("This is a negative control: outcomes were shuffled before training, so every value should be near chance.");
        if (isAtChance)
        {
            limits.Add("The model may tell patients apart no better than chance. This study does not show that its scores say anything "
                + "about a patient.");
        }

        if (protocol.Inputs.Bags?.Extraction is { IsBuiltIn: true })
            limits.Add(StudyExtraction.BuiltInLimit);
        if (new StudyWords(protocol).CompetingEvents is { } competing)
            limits.Add(competing);
        if (results.Basis.DescribeEarlierStudy(protocol) is { } update)
            limits.Add(update);
        limits.AddRange(results.Setting.ListLimitsOfHospitals(results));
        if (protocol.Stain is not null && protocol.Sites.Length > 1)
            limits.Add(results.Basis.Words.SharedSlides);
        limits.AddRange(results.Setting.ListLimitsOfTraining(results));
        return limits;
    }

    /// <summary>Lists the check for a shortcut that a report lacks, so that nobody takes its silence for a result.</summary>
    internal static IEnumerable<string> ListUntried(ReportModel report, ImmutableArray<ReportedFigure> figures)
    {
        var isChecked = figures.Find(FigureKind.TileCount) is not null || ShortcutWarning.HasTriedTiles(report.Figures);
        if (report.Protocol.Inputs.Bags is { Kind: BagKind.Tiles } && !isChecked)
            yield return "Whether the number of tiles alone predicts the outcome was not tried. The model may see how large the tissue is.";
    }
}
