namespace Lamella.Worker;

/// <summary>The new patients of a command. Each hospital is judged alone, because it has its own units and scanner.</summary>
internal sealed class NewHospitals
{
    private readonly SortedDictionary<string, PreparedPatients> hospitals = new(StringComparer.Ordinal);
    private readonly bool hasOwnMap;

    /// <exception cref="LamellaException">The data are missing, were made in another way than the study's, or are unclear.</exception>
    public NewHospitals(ExplainJob job, TrainedModel model)
    {
        hasOwnMap = !job.HasDerivedMap && !job.Map.Tables.IsEmpty;
        var maps = job.SiteColumn is { } column ? HospitalMaps.Divide(job.Map, column) : new() { [""] = job.Map };
        foreach (var (name, map) in maps)
        {
            var site = new SiteId(name.Length > 0 ? DraftSites.IdOf(name) : "new");
            hospitals[name] = new PreparedPatients(model, site, new SiteSource(map, job.MapFile, Folder: "/"), job.Tested ?? []);
        }

        Inventory = PreparedPatients.TakeInventory([.. hospitals.Values]);
        Inventory.RequireNoStop(hasOwnMap);
    }

    public Inventory Inventory { get; }

    public List<PredictedGroup> Groups => [.. hospitals.Select(own => new PredictedGroup(own.Key, own.Value.Examples, own.Value.Refusals))];

    /// <summary>Lists what holds for the patients, how many get no result, and what would give them one.</summary>
    public IEnumerable<string> ListCautions()
    {
        foreach (var (name, patients) in hospitals)
        {
            foreach (var caution in patients.Cautions)
                yield return name.Length > 0 ? $"{name}: {caution}" : caution;
        }

        var refusals = hospitals.SelectMany(own => own.Value.Refusals,
            (own, refused) => (refused.Value.Reason, Name: own.Key.Length > 0 ? $"{refused.Key} of {own.Key}" : refused.Key));
        foreach (var same in refusals.GroupBy(refused => refused.Reason))
            yield return $"No result for {Readable.Counted(same.Count(), "patient")}, for example {same.First().Name}: {same.Key}.";
        foreach (var remedy in hospitals.Values.SelectMany(own => own.ListRemedies(hasOwnMap)).Distinct())
            yield return remedy;
    }
}
