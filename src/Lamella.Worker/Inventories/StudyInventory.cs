namespace Lamella.Worker;

/// <summary>
/// Takes the inventory of a study from its hospitals' cohorts, and tests it in three ways that trust no guess. A draft, a check, a pilot,
/// a simulation and a hospital's review all ask here.
/// </summary>
internal sealed class StudyInventory
{
    private readonly StudyProtocol protocol;
    private readonly List<InventoriedSite> sites;
    private readonly Inventory? extraction;

    /// <param name="cohorts">Each hospital's cohort, read from its tables.</param>
    /// <param name="extraction">The inventory of the folder from which their store is extracted; null to ask its catalogue.</param>
    public StudyInventory(StudyProtocol protocol, IEnumerable<(SiteSource Source, Cohort Cohort)> cohorts, Inventory? extraction = null)
    {
        this.protocol = protocol;
        this.extraction = extraction;
        sites = [.. cohorts.Select(own => new InventoriedSite(protocol, own.Source, own.Cohort, extraction?.Files))];
    }

    /// <summary>Gets the patients whom the study uses, with their hospitals.</summary>
    public IEnumerable<(CohortPatient Patient, SiteId Site)> Patients =>
        sites.SelectMany(site => site.Places.Patients, (site, patient) => (patient, site.Cohort.Site));

    /// <summary>Lists rows and files, with the doubts about the slides. A prediction trains nothing, and needs no more.</summary>
    public Inventory List()
    {
        var files = ListFiles();
        return Create(files, ListFileDoubts(files));
    }

    /// <param name="readsBags">Whether the bags exist, and are compared.</param>
    public Inventory Take(bool readsBags)
    {
        var files = ListFiles();
        var columns = new ColumnCheck(protocol, sites);
        var doubts = ListFileDoubts(files);
        doubts.AddRange(columns.ListDoubts());
        doubts.AddRange(LeakCheck.ListDoubts(protocol, sites));
        doubts.AddRange(new ShiftedCodes(protocol, sites).ListDoubts());
        doubts.AddRange((extraction?.Doubts ?? []).Where(doubt => doubt is { Check: null, IsStop: false }));
        doubts.AddRange(ListMissingSlides());
        doubts.AddRange(sites.GroupBy(site => (site.FindPath(site.Tables.Tables[0]), site.Tables.Tables[0].Map))
            .SelectMany(sharing => CheckIds(sharing, readsBags)));
        doubts.AddRange(sites.GroupBy(site => (site.FindPath(site.Tables.Tables[0]), site.Tables.Tables[0].Sheet), site => site.Cohort)
            .Select(CohortOverlap.FindRepeatedIds).OfType<InventoryDoubt>());
        doubts.AddRange(CohortOverlap.ListDoubts(sites.ConvertAll(site => site.Cohort)));
        doubts.AddRange(new SpecimenCheck(protocol, sites).ListDoubts());
        doubts.AddRange(new ExclusionCheck(protocol, sites).ListDoubts());
        if (readsBags)
            doubts.AddRange(BagCheck.ListDoubts(sites.ConvertAll(site => site.Cohort)));
        return Create(files, doubts) with { Outcome = columns.Read() };
    }

    private List<InventoryDoubt> ListFileDoubts(ImmutableArray<FoundFile> files) =>
        [.. FileDoubts.ListRivalries(files), .. sites.SelectMany(site => site.Doubts.Concat(site.Cohort.SlideDoubts))];

    private Inventory Create(ImmutableArray<FoundFile> files, List<InventoryDoubt> doubts)
    {
        var confirmed = sites.SelectMany(site => site.Source.Map.Confirmed).ToHashSet();
        return new Inventory(ListRows(), files)
        {
            IdColumns = [.. sites.Select(site => site.Tables.Tables[0].Map.Patient).Distinct()],
            SlideColumn = extraction?.SlideColumn ?? sites.FirstOrDefault()?.SlideColumn,
            Doubts = [.. doubts.Select(doubt => doubt.Settle(confirmed)).DistinctBy(doubt => doubt.Words)],
        };
    }

    /// <summary>Hospitals may share a table or a folder. The one that says most about a row or a file has it.</summary>
    private static int Rank(string reason) => reason switch
    {
        "" => 0,
        InventoryReasons.Filtered => 2,
        InventoryReasons.NoRow or InventoryReasons.NotInFirstTable => 3,
        _ => 1,
    };

    /// <summary>Merges what the hospitals that share a folder say about one file.</summary>
    private static FoundFile Merge(IEnumerable<FoundFile> views)
    {
        var best = views.MinBy(file => Rank(file.Reason))!;
        ImmutableArray<string> owners = [.. views.Select(file => file.Patient).Where(patient => patient.Length > 0).Distinct()];
        if (!best.IsUsed || owners.Length < 2)
            return best;
        return best with { Patient = "", Reason = InventoryReasons.TwoOwners, Rivals = owners };
    }

    private ImmutableArray<FoundRow> ListRows()
    {
        var rows = new OrderedDictionary<(string File, string Sheet, int Line), FoundRow>();
        foreach (var site in sites)
        {
            foreach (var table in site.Places.Tables)
            {
                var path = site.FindPath(table);
                foreach (var row in site.Places.ListRows(table))
                {
                    var place = (path, table.Sheet, row.Line);
                    if (!rows.TryGetValue(place, out var known) || Rank(row.Reason) < Rank(known.Reason))
                        rows[place] = row;
                }
            }
        }

        return [.. rows.Values];
    }

    private ImmutableArray<FoundFile> ListFiles()
    {
        var folders = sites.GroupBy(site => site.BagFolder).ToList();
        var files = new List<FoundFile>();
        foreach (var shared in folders)
        {
            var best = shared.SelectMany(site => site.Files).GroupBy(file => file.Path).Select(Merge);
            var needsFolder = folders.Count > 1 && !shared.First().Tables.IsStore;
            var folder = Path.GetRelativePath(Environment.CurrentDirectory, shared.Key).Replace('\\', '/');
            files.AddRange(needsFolder ? best.Select(file => file with { Path = $"{folder}/{file.Path}" }) : best);
        }

        return [.. files];
    }

    private IEnumerable<InventoryDoubt> ListMissingSlides()
    {
        var count = sites.Sum(site => site.Places.WithoutSlide.Count);
        if (count == 0)
            yield break;

        var words = $"The protocol needs a slide of every patient, and {Readable.Counted(count, "patient has", "patients have")} none.";
        yield return new InventoryDoubt(words, IsStop: false) { ByOption = "To leave them out, add to the protocol: requireSlides: true" };
    }

    /// <param name="sharing">The hospitals that read one table.</param>
    private IEnumerable<InventoryDoubt> CheckIds(IEnumerable<InventoriedSite> sharing, bool readsBags)
    {
        var first = sharing.First();
        var map = first.Source.Map;
        var ofOutcome = protocol.Task.OutcomeVariables.SelectMany(name => VariableReader.SourceOf(map, name).To);
        var columns = first.ListColumns().Except(ofOutcome, StringComparer.OrdinalIgnoreCase);
        var patients = sharing.SelectMany(site => ListChecked(site, readsBags)).ToList();
        if (SamePersonCheck.Find(map.Tables[0].Patient, patients, columns) is { } doubt)
            yield return doubt;
    }

    private IEnumerable<CheckedPatient> ListChecked(InventoriedSite site, bool readsBags)
    {
        var slides = site.Cohort.UsedSlides.Where(_ => readsBags).ToLookup(slide => slide.Patient);
        var files = site.Files.Where(file => file.IsUsedSlide).ToLookup(file => file.Patient, file => file.Path);
        var table = site.Tables.Tables[0];
        foreach (var patient in site.Places.Patients.OrderBy(patient => site.Tables.AllRowsOf(table, patient.Id)[0].Line))
        {
            var id = patient.Id;
            var outcome = CohortInventory.NameOutcome(protocol.Task, patient.OutcomeValue);
            var file = files[id].FirstOrDefault();
            yield return new CheckedPatient(id, site.Cohort.Site.Value, outcome, file, name => site.ReadCell(id, name))
            {
                Line = site.Tables.AllRowsOf(table, id)[0].Line,
                Features = slides[id].FirstOrDefault()?.ReadSignature().Profile is { Fault: null } profile ? profile.Mean : null,
            };
        }
    }
}
