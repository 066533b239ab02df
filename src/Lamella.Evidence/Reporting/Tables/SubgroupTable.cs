namespace Lamella.Evidence;

/// <summary>Shows how the federated model does in groups of patients that a clinical code separates.</summary>
internal static class SubgroupTable
{
    /// <summary>Minimum number of test patients of each outcome; with fewer, a result says little.</summary>
    private const int MinPatients = 10;

    /// <summary>Builds the table; null if no code has two groups that are large enough.</summary>
    public static XElement? Build(ReportView view)
    {
        var protocol = view.Protocol;
        var patients = view.Model.Patients;
        if (view.Main is null || patients.IsEmpty)
            return null;
        var tables = view.Tables(view.MainArm).ToList();
        var valuesOf = patients.ToDictionary(p => $"{p.Site}/{p.Id}", p => p.Values);
        var rows = new List<object?[]>();
        for (var i = 0; i < protocol.Inputs.Clinical.Length; i++)
        {
            var variable = protocol.Dictionary.First(v => v.Name == protocol.Inputs.Clinical[i]);
            var groups = PatientTable.CodesOf(variable, i, patients).Select((code, value) => (Code: code, Seeds: tables.ConvertAll(
                t => t.TestRows(PatientScope.Overall).Where(r => valuesOf.TryGetValue(r.Key, out var v) && v[i] == value).ToList())))
                .Where(g => g.Seeds.TrueForAll(rows => IsLarge(protocol, rows))).ToList();
            if (groups.Count < 2)
                continue;
            foreach (var (code, seeds) in groups)
            {
                var mean = ArmComparer.Mean(protocol,
                    seeds.ConvertAll(rows => new SeedScores([.. rows.Select(r => r.Key)], PredictionTable.Score(rows))));
                rows.Add([$"{variable.Name} = {code}", $"{mean.Patients:#,0}", El("b", ReportFormat.Value(mean.Mean)),
                    ReportFormat.Range(mean.Interval?.Low, mean.Interval?.High)]);
            }
        }

        return rows.Count == 0 ? null : Table(
            $"{view.MetricName} of the federated model ({view.Main}) in groups of test patients, mean over seeds. Groups with fewer than "
                + $"{Math.Max(MinPatients, protocol.Reporting.MinimumCell)} patients of an outcome are left out. The groups were not "
                + "chosen beforehand, and the intervals are not corrected for their number.",
            ["Group", "Test patients", view.MetricName, "95 % interval"], rows);
    }

    private static bool IsLarge(StudyProtocol protocol, List<PredictionRow> rows) => rows.Count > 0 && MinimumCell.GetSuppressionReason(
        protocol.Task, PredictionTable.Score(rows), Math.Max(MinPatients, protocol.Reporting.MinimumCell)) is null;
}
