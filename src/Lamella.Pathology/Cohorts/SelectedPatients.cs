namespace Lamella.Pathology;

/// <summary>The patients and slides that a study selects from a hospital's tables, before they are divided into sets.</summary>
internal sealed class SelectedPatients
{
    private readonly EligiblePatients eligible;
    private readonly List<string> notes;

    /// <param name="candidates">The patients of the tables to choose from.</param>
    public SelectedPatients(StudyProtocol protocol, SiteMap map, string folder, JoinedTables joined, IReadOnlyList<string> candidates,
        CohortProblems problems, List<string> notes, KnownPatients known)
    {
        this.notes = notes;
        eligible = new EligiblePatients(protocol, map, joined, candidates, problems, notes);
        if ((protocol.Inputs.Bags is not null || ExclusionReasons.DependsOnSlides(protocol)) && map.Bags.Length > 0)
        {
            var selection = new SlideSelection(protocol, map, folder, joined, known.Planned);
            SlideDoubts = [.. selection.Narrow(eligible.Ids, known.ReadsValues, problems)];
            var asked = candidates.ToHashSet();
            Slides = selection.Slides.FindAll(slide => asked.Contains(slide.Patient));

            // If nobody in the table has a bag, the two do not belong together.
            if (protocol.RequireSlides is true && selection.Slides.Count == 0 && known.Planned is null && map.MatchNames is not true)
                BagStore.Open(Path.Combine(folder, map.Bags), new() { Slides = SlideOwnerTable.Read(folder, map) }).Require(eligible.Ids);
            ExcludeWithoutSlides(protocol);
        }

        Patients = PatientValues.Read(protocol, map, joined, eligible.Ids, problems, notes);
        var outcomes = Patients.ToDictionary(patient => patient.Id, patient => patient.OutcomeValue);
        var withoutOutcome = eligible.Exclude(ExclusionReasons.NoOutcome, id => !outcomes.ContainsKey(id));
        if (withoutOutcome > 0)
            notes.Add(DescribeExcluded(withoutOutcome, "no outcome"));
        Slides = Slides.ConvertAll(MarkIfExcluded);
        if (protocol.Stain is not null && Slides.Count > 0)
        {
            FirstIds = SlideCopies.LeaveOut(Slides, outcomes, joined.IsolatesPatients);
            ExcludeWithoutSlides(protocol);
            Patients.RemoveAll(patient => eligible.Reasons.ContainsKey(patient.Id));
        }

        NoteSlides(protocol);
        Doubts = [.. eligible.Doubts.Concat(CohortDoubts.Of(protocol, map, Patients)).DistinctBy(doubt => doubt.Variable)];
    }

    /// <summary>Gets the patients in ordinal order of their ids.</summary>
    public List<CohortPatient> Patients { get; }

    public List<StudySlide> Slides { get; } = [];

    /// <summary>Gets, for each further id of a patient who was entered twice, the id that stays.</summary>
    public Dictionary<string, string> FirstIds { get; } = [];

    public ImmutableArray<DataDoubt> Doubts { get; }

    /// <inheritdoc cref="EligiblePatients.Reasons"/>
    public IReadOnlyDictionary<string, string> Reasons => eligible.Reasons;

    /// <summary>Gets the signs that the study may use slides that it does not want.</summary>
    public ImmutableArray<InventoryDoubt> SlideDoubts { get; } = [];

    /// <summary>Gets the number of patients whom each reason is the first to exclude.</summary>
    public IEnumerable<(string Reason, int Patients)> Excluded =>
        eligible.Excluded.GroupBy(group => group.Reason, (reason, same) => (reason, same.Sum(group => group.Patients)));

    private static string DescribeExcluded(int count, string lack) =>
        Readable.Counted(count, $"patient has {lack} and is excluded.", $"patients have {lack} and are excluded.");

    private StudySlide MarkIfExcluded(StudySlide slide)
    {
        if (!eligible.Reasons.TryGetValue(slide.Patient, out var reason) || reason == ExclusionReasons.NoSlide)
            return slide;
        return slide.Mark(SlideUse.PatientExcluded, $"the patient is excluded: {reason}");
    }

    /// <summary>Excludes the patients whose slides are all left out. Having none is an error, unless the protocol allows it.</summary>
    private void ExcludeWithoutSlides(StudyProtocol protocol)
    {
        if (!ExclusionReasons.DependsOnSlides(protocol))
            return;
        var slides = Slides.ToLookup(slide => slide.Patient);
        eligible.Exclude(ExclusionReasons.NoSlide,
            id => !slides[id].Any(slide => slide.IsUsed) && (slides.Contains(id) || protocol.RequireSlides is true));
    }

    private void NoteSlides(StudyProtocol protocol)
    {
        notes.AddRange(SlideSelection.DescribeLeftOut(Slides));
        var without = eligible.Reasons.Values.Count(reason => reason == ExclusionReasons.NoSlide) - FirstIds.Count;
        if (FirstIds.Count > 0)
            notes.Add(Readable.Counted(FirstIds.Count, "id repeats another patient's slide and outcome, and is excluded.",
                "ids repeat another patient's slide and outcome, and are excluded."));
        if (without > 0)
            notes.Add(DescribeExcluded(without, ExclusionReasons.Describe(protocol, ExclusionReasons.NoSlide)));
    }
}
