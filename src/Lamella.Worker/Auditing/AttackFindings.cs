namespace Lamella.Worker;

/// <summary>The patients recovered from the hospital's table and, by chance, from shuffled ones.</summary>
internal sealed class AttackFindings
{
    /// <summary>Number of tables with shuffled columns, to count matches that occur by chance.</summary>
    private const int Placebos = 10;

    /// <summary>Number of candidates that are compared in one pass over the patients' rows.</summary>
    private const int MaxPending = 4096;

    private readonly List<(bool IsTile, float[] Row)> pending = [];
    private readonly HashSet<string> everybody = new();
    private readonly HashSet<string>[] found = [.. Enumerable.Range(0, Placebos + 1).Select(_ => new HashSet<string>())];
    private Dictionary<bool, PatientRows> rows = [];

    /// <summary>Starts with the training patients of another seed.</summary>
    public void Begin(IReadOnlyList<Example> patients, ModelShape shape)
    {
        MatchPending();
        everybody.UnionWith(patients.Select(p => p.PatientId));
        rows = PatientLayer.Of(shape).Select(l => l.SeesTiles).Distinct().ToDictionary(tiles => tiles, tiles => new PatientRows(
            [.. patients.Select(p =>
                (p.PatientId, tiles || shape.Covariates == 0 ? p.Bag! : new MemoryBag(p.Covariates, shape.Covariates)))]));
    }

    public void Match(bool isTile, float[] row)
    {
        pending.Add((isTile, row));
        if (pending.Count == MaxPending)
            MatchPending();
    }

    /// <summary>Returns the leak, which is 0 if shuffled tables give as many matches, and the patients who were matched.</summary>
    public (UpdateLeak Leak, IReadOnlySet<string> Patients) Conclude()
    {
        MatchPending();
        return (new(found[0].Count > found.Skip(1).Max(f => f.Count) ? found[0].Count : 0, everybody.Count), found[0]);
    }

    private void MatchPending()
    {
        foreach (var candidates in pending.GroupBy(c => c.IsTile, c => c.Row))
            rows[candidates.Key].Match(candidates, found);
        pending.Clear();
    }
}
