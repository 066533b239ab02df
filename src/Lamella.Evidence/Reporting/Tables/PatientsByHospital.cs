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
            var cells = hospitals.ConvertAll(hospital => hospital.Rows.FirstOrDefault(row => row.Summary.Label == label));
            var isNumber = cells.Exists(cell => cell?.Summary.Mean is not null);
            string Show(CharacteristicRow? cell) =>
                isNumber && cell?.Summary.Mean is null ? ReportFormat.Dash : CharacteristicsTable.ShowExact(cell);
            yield return [isNumber ? $"{label}, mean (SD)" : label, .. cells.Select(Show)];
        }
    }
}
