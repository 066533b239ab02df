namespace Lamella.Pathology;

/// <summary>The patients and slides that a study selects from a hospital's tables, before they are divided into sets.</summary>
internal sealed class SelectedPatients
{
    private readonly EligiblePatients eligible;
    private readonly Candidates candidates;
    private readonly List<string> notes;

    /// <param name="candidates">The patients of the tables to choose from. It loses those who are not selected.</param>
    public SelectedPatients(StudyProtocol protocol, SiteMap map, string folder, JoinedTables joined, Candidates candidates,
        CohortProblems problems, List<string> notes, KnownPatients known)
    {
        this.notes = notes;
        this.candidates = candidates;
        var asked = candidates.Ids.ToHashSet();

        // A new patient whose code a criterion does not know gets no result, and the others need not wait for its translation.
        eligible = new EligiblePatients(protocol, map, joined, candidates, known.AreNew ? new CohortProblems(null) : problems, notes);
        if ((protocol.Inputs.Bags is not null || ExclusionReasons.DependsOnSlides(protocol)) && map.Bags.Length > 0)
        {
            Listed = ListSlides(map, folder, joined, known.Planned, problems);
            var selection = new SlideSelection(protocol, map, joined, Listed.Slides) { Begun = known.Begun };
            SlideDoubts = [.. selection.Narrow(eligible.Ids, known.ReadsValues, problems)];
            Slides = selection.Slides.FindAll(slide => asked.Contains(slide.Patient));

            // If nobody in the table has a bag, the two do not belong together.
            var hasNone = Listed.Slides.Count == 0 || (joined.IsStore && selection.Slides.Count == 0 && map.Where.IsEmpty);
            if (protocol.RequireSlides is true && hasNone && known.Planned is null && !Listed.ListRivalries().Any())
                BagStore.Open(Path.Combine(folder, map.Bags)).Require(eligible.Ids);
            ExcludeWithoutSlides(protocol);
        }

        Patients = known.AreNew
            ? NewCohortReader.ReadValues(protocol, map, joined, eligible.Ids, problems, notes)
            : PatientValues.Read(protocol, map, joined, eligible.Ids, problems, notes);
        var outcomes = Patients.ToDictionary(patient => patient.Id, patient => patient.OutcomeValue);
        var withoutOutcome = eligible.Exclude(Exclusion.NoOutcome, id => !outcomes.ContainsKey(id));
        if (withoutOutcome > 0)
            notes.Add(DescribeExcluded(withoutOutcome, "no outcome"));
        Slides = Slides.ConvertAll(MarkIfExcluded);
        if (protocol.Stain is not null && Slides.Count > 0)
        {
            FirstIds = SlideCopies.LeaveOut(Slides, known.AreNew ? null : outcomes, joined.IsolatesPatients);
            ExcludeWithoutSlides(protocol);
            Patients.RemoveAll(patient => candidates.LeftOut.ContainsKey(patient.Id));
        }

        // A prediction names each loss in its patient's row.
        if (!known.AreNew)
            NoteSlides(protocol);
        var ofValues = known.AreNew
            ? CohortDoubts.OfJoin(protocol, map, joined, Patients)
            : CohortDoubts.Of(protocol, map, joined, Patients);
        Doubts = [.. eligible.Doubts.Concat(ofValues).DistinctBy(doubt => doubt.Variable)];
    }

    /// <summary>Gets the patients in ordinal order of their ids.</summary>
    public List<CohortPatient> Patients { get; }

    public List<StudySlide> Slides { get; } = [];

    /// <summary>Gets, for each further id of a patient who was entered twice, the id that stays.</summary>
    public Dictionary<string, string> FirstIds { get; } = [];

    public ImmutableArray<DataDoubt> Doubts { get; }

    /// <summary>Gets the slides before any selection; null if the study reads none.</summary>
    public ListedSlides? Listed { get; }

    /// <summary>Gets the signs that the study may use slides that it does not want.</summary>
    public ImmutableArray<InventoryDoubt> SlideDoubts { get; } = [];

    /// <summary>Gets the number of patients whom each reason is the first to exclude.</summary>
    public IEnumerable<(string Reason, int Patients)> Excluded =>
        eligible.Excluded.GroupBy(group => group.Reason, (reason, same) => (reason, same.Sum(group => group.Patients)));

    /// <inheritdoc cref="ListedSlides.Plan" path="/param"/>
    private static ListedSlides ListSlides(SiteMap map, string folder, JoinedTables joined, IReadOnlyList<FoundFile>? planned,
        CohortProblems problems)
    {
        if (planned is null)
            SlideOwnerTable.RequireReadable(folder, map, joined);

        var listed = new ListedSlides(folder, map, joined);
        if (planned is not null)
            listed.Plan(planned);
        if (joined.IsolatesPatients)
            IsolationChecks.CheckOwners(listed, problems);
        return listed;
    }

    private static string DescribeExcluded(int count, string lack) =>
        Readable.Counted(count, $"patient has {lack} and is excluded.", $"patients have {lack} and are excluded.");

    private StudySlide MarkIfExcluded(StudySlide slide)
    {
        if (!candidates.LeftOut.TryGetValue(slide.Patient, out var exclusion) || exclusion.Kind == ExclusionKind.NoSlide)
            return slide;
        return slide.Mark(SlideUse.PatientExcluded, InventoryReasons.OfExcludedPatient(exclusion.Reason));
    }

    /// <summary>Excludes the patients whose slides are all left out. Having none is an error, unless the protocol allows it.</summary>
    private void ExcludeWithoutSlides(StudyProtocol protocol)
    {
        if (!ExclusionReasons.DependsOnSlides(protocol))
            return;
        var slides = Slides.ToLookup(slide => slide.Patient);
        eligible.Exclude(Exclusion.NoSlide,
            id => !slides[id].Any(slide => slide.IsUsed) && (slides.Contains(id) || protocol.RequireSlides is true));
    }

    private void NoteSlides(StudyProtocol protocol)
    {
        notes.AddRange(SlideSelection.DescribeLeftOut(Slides));
        var without = candidates.LeftOut.Values.Count(exclusion => exclusion.Kind == ExclusionKind.NoSlide) - FirstIds.Count;
        if (FirstIds.Count > 0)
            notes.Add(Readable.Counted(FirstIds.Count, "id repeats another patient's slide and outcome, and is excluded.",
                "ids repeat another patient's slide and outcome, and are excluded."));
        if (without > 0)
            notes.Add(DescribeExcluded(without, ExclusionReasons.Describe(protocol, ExclusionReasons.NoSlide)));
    }
}
