namespace Lamella.Worker;

/// <summary>Takes the inventory of a draft by reading its own maps, so that it shows what the study will use.</summary>
internal static class DraftInventory
{
    /// <param name="data">The folder at which the maps' paths start.</param>
    /// <param name="onNote">Learns why the data cannot be read.</param>
    /// <returns>Null if the draft cannot be read yet. Its check then lists the errors.</returns>
    public static Inventory? TryTake(ProtocolDraft draft, string data, Action<string> onNote)
    {
        if (draft.Checked is not { } protocol)
            return null;

        // Until the author has named the positive class, either code serves to count the patients.
        if (protocol.Task is BinaryTask task && draft.OpenCodes is [var code, ..])
            protocol = protocol with { Task = task with { Positive = code } };
        try
        {
            var cohorts = protocol.Sites.Select(site => Read(protocol, site, draft.Maps[site.Id.Value], data, readsValues: false));
            var inventory = new StudyInventory(protocol, cohorts).Take(readsBags: false);
            return inventory with
            {
                Outcome = draft.OpenCodes.IsEmpty ? inventory.Outcome : inventory.Outcome?.WithoutSides(),
                Doubts = [.. inventory.Doubts.Select(LeaveToMap)],
            };
        }
        catch (LamellaException fault)
        {
            onNote($"The patients cannot be counted yet, and 'study check' will say how to go on. {fault.Fault.Split('\n')[0]}");
            return null;
        }
    }

    /// <summary>Lists the ids of the patients whom a draft would use; none while it has a question about its slides.</summary>
    /// <exception cref="LamellaException">The draft or its data are invalid.</exception>
    public static IEnumerable<string> ListPatients(string draft, IReadOnlyDictionary<string, string> maps, string data)
    {
        var protocol = ProtocolReader.ParseOrThrow(draft, "the draft");
        var mapped = protocol.Sites.Where(site => maps.ContainsKey(site.Id.Value));
        var cohorts = mapped.Select(site => Read(protocol, site, maps[site.Id.Value], data, readsValues: true)).ToList();
        if (cohorts.Exists(own => own.Cohort.SlideDoubts.Any(doubt => doubt.Settle(own.Source.Map.Confirmed).IsStop)))
            return [];
        return cohorts.SelectMany(own => own.Cohort.Patients, (_, patient) => patient.Id);
    }

    /// <summary>What no option corrects needs the maps, so the draft is written. Its check and its study then stop.</summary>
    private static InventoryDoubt LeaveToMap(InventoryDoubt doubt) =>
        doubt.OfColumn is { Key: not "", Event: null, Times.IsEmpty: true } ? doubt with { IsStop = false } : doubt;

    private static (SiteSource Source, Cohort Cohort) Read(StudyProtocol protocol, SiteSpec site, string text, string data,
        bool readsValues)
    {
        const string MapName = "the drafted map";
        var source = new SiteSource(MapReader.ParseOrThrow(text, MapName), MapName, data);
        var known = new KnownPatients { ReadsValues = readsValues };
        return (source, CohortReader.ReadWith(protocol, site.Id, source.Map, data, protocol.Seeds[0], site.Id, known));
    }
}
