namespace Lamella.Pathology;

/// <summary>What a hospital's records of finished studies say about the patients of its tables.</summary>
internal sealed record KnownPatients
{
    /// <summary>Gets whether a patient may be in the study at all.</summary>
    public Func<string, bool> IsCandidate { get; init; } = _ => true;

    /// <summary>Gets whether the finished model that a study tests was trained on a patient; null without such a model.</summary>
    public Func<string, bool>? IsTrained { get; init; }

    /// <summary>Gets the signatures of that model's training slides.</summary>
    public ImmutableHashSet<string> TrainedSlides { get; init; } = [];

    /// <inheritdoc cref="TrainedPatients.Earlier"/>
    public EarlierPatients? Earlier { get; init; }

    /// <inheritdoc cref="TrainedPatients.Withdrawn"/>
    public ImmutableArray<string> Withdrawn { get; init; } = [];

    /// <summary>Gets the slides that the map's store will have after its extraction; null if its bags exist.</summary>
    public IReadOnlyList<FoundFile>? Planned { get; init; }

    /// <summary>Gets whether they are in no study, and only get a model's results. They then need no outcome.</summary>
    public bool AreNew { get; init; }

    /// <summary>Gets the roster of a simulation that has begun, whose slides stay whatever their names or values; null for none.</summary>
    public Roster? Begun { get; init; }

    /// <summary>Gets whether whole bags are read to find the unusable ones. A draft and a count read only their headers.</summary>
    public bool ReadsValues { get; init; } = true;

    /// <summary>Removes the test patients whom the model has seen, under their own id or under another.</summary>
    public ImmutableArray<CohortPatient> WithoutTrained(ImmutableArray<CohortPatient> test, List<StudySlide> slides, List<string> notes)
    {
        var slidesOf = slides.Where(slide => slide.IsUsed).ToLookup(slide => slide.Patient);
        var others = test.RemoveAll(patient => IsTrained?.Invoke(patient.Id) is true || slidesOf[patient.Id].Any(WasSeen));
        if (others.Length < test.Length)
            notes.Add($"The model was trained on {test.Length - others.Length} patients, who are not tested.");
        return others;
    }

    private bool WasSeen(StudySlide slide) =>
        !TrainedSlides.IsEmpty && slide.ReadSignature().Hash is { } hash && TrainedSlides.Contains(hash);
}
