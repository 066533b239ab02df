namespace Lamella.Pathology;

/// <summary>
/// Reads the cohort that a roster records. The tables give only the values of its patients: who takes part, with which slides and in
/// which fold is never worked out again.
/// </summary>
internal sealed class RosterReader
{
    private readonly Roster roster;
    private readonly StudyProtocol protocol;
    private readonly SiteId site;
    private readonly SiteMap map;
    private readonly List<StudySlide> listed = [];
    private readonly List<StudySlide> slides = [];

    /// <summary>The id behind each pseudonym that the tables or the withdrawals still explain.</summary>
    private readonly Dictionary<string, string> ids;

    /// <summary>The patients of the roster who can still be read, by id.</summary>
    private readonly Dictionary<string, CohortPatient> patients;

    /// <exception cref="LamellaException">The tables or the map are invalid.</exception>
    public RosterReader(Roster roster, StudyProtocol protocol, SiteId site, SiteMap map, string folder)
    {
        this.roster = roster;
        this.protocol = protocol;
        this.site = site;
        var problems = new CohortProblems(site);
        MapValidator.Check(protocol, map, problems);
        var joined = new JoinedTables(folder, map, problems, [], protocol.Plan.HasGuarantee(site));
        EligiblePatients.SelectRows(protocol, map, joined);
        if (!roster.Slides.IsEmpty)
            listed = new ListedSlides(folder, map, joined).Slides;
        ids = joined.Patients.Union(map.Without).Union(listed.Select(slide => slide.Patient)).ToDictionary(roster.NameOf);
        var removed = roster.Patients.Where(patient => patient.Stamp is null).Select(patient => IdOf(patient.Name));
        this.map = map with { Without = [.. map.Without.Union(removed)] };
        var present = roster.Patients.Select(patient => IdOf(patient.Name)).Intersect(joined.Patients);
        patients = PatientValues.Read(protocol, map, joined, present, problems, []).ToDictionary(patient => patient.Id);
        problems.ThrowIfAny();
        if (!roster.Slides.IsEmpty)
            FindSlides(unlisted: new ListedSlides(folder, map, joined: null).Slides);
    }

    /// <exception cref="LamellaException">The study did not run with this seed.</exception>
    public Cohort Read(ulong seed, DrawSource draws)
    {
        var draw = DrawOf(seed);
        var train = PatientsAt(draw.Train);
        if (protocol.Reporting.PermuteOutcome)
            train = CohortReader.Permute(train, draws, seed);
        var furtherIds = roster.Patients.SelectMany(p => p.OtherNames, (p, other) => KeyValuePair.Create(IdOf(other), IdOf(p.Name)));
        var cohort = new Cohort(site, train, PatientsAt(draw.Test), Notes: [])
        {
            Drawn = [.. draw.Train.Select(IdAt)],
            DrawnTests = [.. draw.Test.Select(IdAt)],
            Validation = [.. draw.Validation.Select(IdAt)],
            Summed = PatientsAt(draw.Summed),
            TestShare = draw.TestShare,
            DealFolds = draw.Folds.IsEmpty ? null : deal => DrawOf(deal).Folds.ToDictionary(fold => IdAt(fold.Key), fold => fold.Value),
            HeldOut = PatientsAt(draw.HeldOut),
            DrawnHeldOut = [.. draw.HeldOut.Select(IdAt)],
            Excluded = [.. draw.Excluded.Select(group => (group.Reason, group.Patients))],
            Slides = [.. slides],
            FirstIds = furtherIds.ToDictionary(),
        };
        return Withdrawals.Apply(cohort, map, draws);
    }

    /// <summary>Counts the patients with each of the <see cref="ListChanges"/>.</summary>
    public IEnumerable<string> DescribeChanges() => ListChanges().Distinct().CountBy(found => found.Change)
        .Select(same => $"The data of {Readable.Counted(same.Value, "patient")} have changed since the study: {same.Key}.");

    /// <summary>Lists what has happened to the study's own rows and bags. The protocol must be that of the whole study.</summary>
    public IEnumerable<(string Patient, string Change)> ListChanges()
    {
        foreach (var recorded in roster.Patients.Where(patient => !map.Without.Contains(IdOf(patient.Name))))
        {
            var id = IdOf(recorded.Name);
            if (!patients.TryGetValue(id, out var patient))
                yield return (id, "a row, outcome or bag is missing, so its patient is left out");
            else if (recorded.Stamp != RosterWriter.StampOf(roster.Key, patient))
                yield return (id, "values or outcomes differ, and the present ones are used");
        }

        var stamps = roster.Slides.ToLookup(slide => slide.Name, slide => slide.Stamp);
        var owners = listed.ToLookup(slide => slide.BagFile, slide => slide.Patient);
        foreach (var slide in slides.Where(slide => slide.IsUsed))
        {
            if (!stamps[roster.NameOf(slide.Slide)].Contains(RosterWriter.StampOf(slide)))
                yield return (slide.Patient, "a bag was replaced, and the present one is used");
            if (!owners[slide.BagFile].Contains(slide.Patient, ComposedText.Comparer))
                yield return (slide.Patient, "the table gives a slide to another patient or none, but it stays as in the study");
        }
    }

    /// <param name="unlisted">All bags by their names, because a slide stays in the study when the slide table drops it.</param>
    private void FindSlides(List<StudySlide> unlisted)
    {
        // Rosters up to release 0.6.0 may know a slide by its cell in the slide table.
        var byCell = listed.Select(slide => slide with { Slide = slide.Name });
        var known = listed.Concat(unlisted).Concat(byCell).DistinctBy(slide => slide.Slide);
        var byName = known.ToDictionary(slide => roster.NameOf(slide.Slide));
        foreach (var entry in roster.Slides)
        {
            var slide = byName.GetValueOrDefault(entry.Name);
            if (slide is not null && ids.TryGetValue(entry.Patient, out var id))
                slides.Add(slide.Mark(entry.Use, entry.Reason) with { Patient = id });

            // A result from only some of a patient's slides would not be the study's.
            if (entry.Stamp is not null && !File.Exists(slide?.BagFile))
                patients.Remove(IdOf(entry.Patient));
        }

        slides.RemoveAll(slide => slide.IsUsed && !patients.ContainsKey(slide.Patient));
    }

    private RosterDraw DrawOf(ulong seed) => roster.Draws.FirstOrDefault(draw => draw.Seed == seed)
        ?? throw new LamellaException(ErrorCodes.UsageWrong, $"The study did not run with the seed {seed}.",
            $"Choose one of its seeds: {string.Join(", ", roster.Draws.Select(draw => draw.Seed))}.");

    /// <summary>Gets a patient's id. Whoever has left the tables keeps a place under the pseudonym.</summary>
    private string IdOf(string name) => ids.GetValueOrDefault(name, name);

    private string IdAt(int place) => IdOf(roster.Patients[place].Name);

    private ImmutableArray<CohortPatient> PatientsAt(ImmutableArray<int> places) =>
        [.. places.Select(IdAt).Where(patients.ContainsKey).Select(id => patients[id])];
}
