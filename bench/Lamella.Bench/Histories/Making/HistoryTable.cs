namespace Lamella.Bench;

/// <summary>The state of the training table.</summary>
internal sealed record HistoryTable(TableChanges Changes = TableChanges.None)
{
    /// <summary>Gets the seed of the rows' order; 0 for the order of the ids.</summary>
    public int Order { get; init; }

    /// <summary>Gets the seed of a further column, which a new project would take for a predictor; 0 for no such column.</summary>
    public int Weights { get; init; }

    public List<string> ListLines(HistoryHospital hospital)
    {
        var rows = HistoryPatient.List(hospital, Changes).ConvertAll(patient => patient.Row + Weigh(patient));
        if (Order != 0)
            rows = new UntidyChance((ulong)Order, "history rows").Shuffle(rows);
        var column = Weights == 0 ? "" : ",weight";
        return [HistoryPatient.Header + column, .. rows];
    }

    private string Weigh(HistoryPatient patient) =>
        Weights == 0 ? "" : $",{new UntidyChance((ulong)Weights, $"history weight {patient.Id}").Between(50, 99)}";
}
