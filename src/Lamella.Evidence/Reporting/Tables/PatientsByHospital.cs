namespace Lamella.Evidence;

/// <summary>Shows the table of patients with a column for each hospital. Only a pooled study has it.</summary>
internal sealed class PatientsByHospital(ReportView view)
{
    /// <summary>More columns do not fit a page. The record has all.</summary>
    private const int MaxHospitals = 8;

    private readonly List<(string Head, HospitalRows Own)> all =
    [
        .. view.Findings.Groups.SelectMany(group => group.CharacteristicsByHospital ?? [], (group, own) => (Name(view, group, own), own)),
    ];

    public bool Exists => all.Exists(hospital => !hospital.Own.Rows.IsEmpty);

    public XElement? Build()
    {
        if (!Exists)
            return null;

        var largest = all.OrderByDescending(hospital => hospital.Own.Patients).Take(MaxHospitals).ToHashSet();
        var shown = all.FindAll(largest.Contains);
        var caption = "Patients by hospital, as counts with percentages.";
        if (shown.Count < all.Count)
            caption += $" It shows the {MaxHospitals} largest of {all.Count} hospitals.";
        if (!view.IsExact)
            caption += $" A variable is left out if it would describe a few patients of a hospital; {FileAudiences.MembersReport} has all.";

        string[] sizes = ["Patients", .. shown.Select(hospital => $"{hospital.Own.Patients:#,0}")];
        return Table(caption, shown.Select(hospital => hospital.Head).Prepend(""), [sizes, .. ListRows(shown.ConvertAll(one => one.Own))]);
    }

    private static string Name(ReportView view, GroupFindings group, HospitalRows own) => view.SiteName(own.Site.Value) + group.Group switch
    {
        PatientGroup.External => " (external)",
        PatientGroup.TestSet => " (test set)",
        _ => "",
    };

    private static IEnumerable<string[]> ListRows(List<HospitalRows> hospitals)
    {
        var columns = hospitals.ConvertAll(hospital => hospital.Rows.Select(row => row.Summary).ToImmutableArray());
        foreach (var label in CharacteristicsTable.MergeLabels(columns))
        {
            var isNumber = columns.Exists(column => column.Any(row => row.Label == label && row.Mean is not null));
            yield return [isNumber ? $"{label}, mean (SD)" : label, .. hospitals.Select(hospital => Show(hospital, label))];
        }
    }

    private static string Show(HospitalRows hospital, string label)
    {
        if (hospital.Rows.FirstOrDefault(row => row.Summary.Label == label) is { } row)
            return row is { Patients: null, Summary.Mean: null } ? ReportFormat.Dash : CharacteristicsTable.ShowExact(row);

        // A hospital that has the variable lacks only the row of its missing values.
        var variable = label.Replace(", missing", "");
        var hasVariable = hospital.Rows.Any(own => $"{own.Summary.Label}: ".StartsWith($"{variable}: ", StringComparison.Ordinal));
        return hasVariable ? "0" : "withheld";
    }
}
