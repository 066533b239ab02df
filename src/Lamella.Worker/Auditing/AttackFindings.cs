namespace Lamella.Worker;

/// <summary>The patients recovered from the hospital's table and, by chance, from shuffled ones.</summary>
internal sealed class AttackFindings
{
    /// <summary>Number of tables with shuffled columns, to count matches that occur by chance.</summary>
    private const int Placebos = 10;

    /// <summary>Number of candidates that are compared in one pass over the patients' rows.</summary>
    private const int MaxPending = 4096;

    private readonly List<(bool IsBag, float[] Row)> pending = [];
    private readonly HashSet<string> everybody = new();
    private readonly HashSet<string>[] found = [.. Enumerable.Range(0, Placebos + 1).Select(_ => new HashSet<string>())];
    private Dictionary<bool, PatientRows> rows = [];

    /// <summary>Starts with the training patients of another seed.</summary>
    public void Begin(IReadOnlyList<Example> patients, ModelShape shape)
    {
        MatchPending();
        everybody.UnionWith(patients.Select(p => p.PatientId));
        rows = PatientLayer.Of(shape).Select(layer => ReadsBag(shape, layer)).Distinct().ToDictionary(isBag => isBag, ListRows);

        PatientRows ListRows(bool isBag) =>
            new([.. patients.Select(p => (p.PatientId, isBag ? p.Bag! : new MemoryBag(p.Covariates, shape.Covariates)))]);
    }

    /// <summary>Compares the rows that were recovered from a layer with the patients' inputs to it.</summary>
    public void Match(ModelShape shape, PatientLayer layer, IEnumerable<float[]> candidates)
    {
        foreach (var row in candidates)
        {
            pending.Add((ReadsBag(shape, layer), row));
            if (pending.Count == MaxPending)
                MatchPending();
        }
    }

    /// <summary>Returns the leak, which is 0 if shuffled tables give as many matches, and the patients who were matched.</summary>
    public (UpdateLeak Leak, IReadOnlySet<string> Patients) Conclude()
    {
        MatchPending();
        return (new(found[0].Count > found.Skip(1).Max(f => f.Count) ? found[0].Count : 0, everybody.Count), found[0]);
    }

    /// <summary>A layer that receives an embedding together with clinical values is judged by the clinical values.</summary>
    private static bool ReadsBag(ModelShape shape, PatientLayer layer) => shape.Fusion switch
    {
        Fusion.Early => layer.SeesTiles,
        Fusion.Late => layer.Weight != ModelShape.LateFusionWeight,
        _ => shape.UsesBags,
    };

    private void MatchPending()
    {
        foreach (var candidates in pending.GroupBy(c => c.IsBag, c => c.Row))
            rows[candidates.Key].Match(candidates, found);
        pending.Clear();
    }
}
