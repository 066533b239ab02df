namespace Lamella.Worker;

/// <summary>Finds hospitals that number the same codes from another start, as 0 and 1 at one, and 1 and 2 at another.</summary>
internal sealed class ShiftedCodes(StudyProtocol protocol, IReadOnlyList<InventoriedSite> sites)
{
    /// <summary>The p-value of Fisher's exact test, below which a hospital does not lack a number by chance.</summary>
    private const double ByChance = 0.005;

    public IEnumerable<InventoryDoubt> ListDoubts()
    {
        var codes = protocol.Dictionary.Where(variable => variable.Type == VariableType.Code).Select(variable => variable.Name);
        var outcomes = protocol.Task is RegressionTask ? [] : protocol.Task.OutcomeVariables.TakeLast(1);
        foreach (var name in outcomes.Union(protocol.Inputs.Clinical.Intersect(codes)))
        {
            if (FindPair(name) is not var (low, high))
                continue;

            var words = $"The hospitals seem to number '{name}' differently: from {low.First} to {low.Last} at {low.Site}, and from "
                + $"{high.First} to {high.Last} at {high.Site}. The study would read {high.First} as the same at both.";
            yield return new InventoryDoubt(words, IsStop: true)
            {
                OfColumn = new DataDoubt(name, words, Key: "", Change: ""),
                ByOption = "Give all hospitals the same codes in the table.",
                ByMap = "Translate the numbers under 'codes' in the site's map.",
            };
        }
    }

    private static bool AreShifted(Numbering low, Numbering high)
    {
        if (high.First != low.First + 1 || high.Last != low.Last + 1 || low.Last == low.First)
            return false;

        // A map that translates a hospital's numbers has settled it.
        if (!low.ValueOf(high.First).Equals(high.ValueOf(high.First)))
            return false;
        return IsOnlyAt(low, low.First, high) && IsOnlyAt(high, high.Last, low);
    }

    private static bool IsOnlyAt(Numbering own, double number, Numbering other)
    {
        var count = own.Patients.Count(patient => patient.Number == number);
        return Hypergeometric.UpperTail(own.Patients.Count + other.Patients.Count, own.Patients.Count, count, count) < ByChance;
    }

    private (Numbering Low, Numbering High)? FindPair(string name)
    {
        var hospitals = sites.Where(site => !site.Source.Map.Confirmed.Contains(name)).Select(site => Read(site, name))
            .Where(own => own.Patients.Count > 0).ToList();
        foreach (var low in hospitals)
        {
            // A hospital that has both ends shows that they belong to one scale.
            var isOneScale = hospitals.Exists(own => own.First <= low.First && own.Last > low.Last);
            if (!isOneScale && hospitals.Find(other => AreShifted(low, other)) is { } high)
                return (low, high);
        }

        return null;
    }

    private Numbering Read(InventoriedSite site, string name)
    {
        var column = VariableReader.SourceOf(site.Source.Map, name).To[0];
        var input = protocol.Inputs.Clinical.IndexOf(name);
        var patients = site.Places.Patients.Select(patient => (
            Number: NumberCell.Parse(site.ReadCell(patient.Id, column), '.'),
            Value: input < 0 ? patient.OutcomeValue : patient.Values[input]));
        return new Numbering(site.Cohort.Site, [.. patients.Where(patient => double.IsFinite(patient.Number + patient.Value))]);
    }

    /// <param name="Patients">The number in each patient's cell, and what the study reads it as.</param>
    private sealed record Numbering(SiteId Site, List<(double Number, double Value)> Patients)
    {
        public double First { get; } = Patients.Select(patient => patient.Number).DefaultIfEmpty().Min();

        public double Last { get; } = Patients.Select(patient => patient.Number).DefaultIfEmpty().Max();

        public double ValueOf(double number) => Patients.Find(patient => patient.Number == number).Value;
    }
}
