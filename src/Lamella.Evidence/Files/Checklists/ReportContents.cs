using System.Text.RegularExpressions;

namespace Lamella.Evidence;

/// <summary>What a written report really has, so that a checklist cites nothing that was only planned.</summary>
internal sealed partial class ReportContents(ReportView view, XElement page)
{
    private const string Noisy = "exact counts, since those of the report carry noise";

    public ReportView View => view;

    public bool HasPatientTable => new CharacteristicsTable(view).Exists;

    /// <summary>Gets whether the table of patients has columns for training and test patients.</summary>
    public bool ComparesGroups => Groups.Length > 1 && Groups.All(group => !group.Characteristics.IsEmpty);

    /// <summary>Gets whether the same patients trained and were tested, so that there are no groups to compare.</summary>
    public bool IsOnlyCrossValidated => view.Protocol.Split is CrossValidation { TestSet: not true } && view.Course.Cohorts.IsEmpty
        && view.Hospitals.All(site => site.Role == SiteRole.Train);

    public bool HasCalibration => page.Descendants().Attributes("id").Any(id => CalibrationFigure().IsMatch(id.Value));

    public bool HasSubgroups => HasFigure("subgroups") || HasFigure("subgroup-effects");

    public bool HasDetectable => view.Figures.Differences.Any(difference => difference.Detectable is not null);

    private ImmutableArray<GroupFindings> Groups => view.Findings.Groups;

    /// <summary>Gets whether the report has a plot, by the id of its title.</summary>
    public bool HasFigure(string name) => HasPart($"{name}-t");

    public bool HasPart(string id) => page.Descendants().Attributes("id").Any(attribute => attribute.Value == id);

    /// <summary>Says what the flow of patients lacks; empty for nothing.</summary>
    public string FindFlowGap() => HasFigure("flow") ? FindCountGap() : "who was excluded at each hospital";

    /// <summary>Says what the table of patients lacks; empty for nothing.</summary>
    public string FindTableGap() => HasPatientTable ? FindCountGap() : "characteristics and missing values, which stay at the hospitals";

    /// <summary>Says what the numbers of patients and events lack; empty for nothing.</summary>
    public string FindEventGap()
    {
        var hasEvents = Groups.All(group => !group.Outcomes.IsEmpty);
        if (!hasEvents && view.Protocol.Task is not RegressionTask)
            return "the exact number of events in each group";
        if (FindCountGap() is { Length: > 0 } gap)
            return gap;

        var regressions = view.Findings.Effects.SelectMany(effects => effects.Alone.Concat(effects.Adjusted));
        return regressions.Any(term => term.Size?.Events is null) ? "the patients and events that the tables of ratios leave out" : "";
    }

    /// <summary>Says what the table of patients lacks about single hospitals; empty for nothing.</summary>
    public string FindHospitalGap() => view.Protocol.Sites.Length > 1 && HasPatientTable && !new PatientsByHospital(view).Exists
        ? "the characteristics and events at each hospital, which the table does not divide"
        : "";

    private string FindCountGap()
    {
        if (Groups.Any(group => group is { Flow: not null, IsExact: false }))
            return Noisy;

        var lacksHospitals = view.Findings.Warnings.Any(warning => warning.Kind == WarningKind.MissingHospitals);
        return lacksHospitals || Groups.Any(group => group.Flow is null) ? "exact counts of the patients whom the totals lack" : "";
    }

    /// <summary>The figures of a held-out group begin with its name.</summary>
    [GeneratedRegex("(calibration(-1)?|scatter)-t$")]
    private static partial Regex CalibrationFigure();
}
