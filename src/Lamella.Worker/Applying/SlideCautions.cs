namespace Lamella.Worker;

/// <summary>Finds the patients whose slides are unlike those of a model's study. A prediction and a validation both ask here.</summary>
internal sealed class SlideCautions
{
    public const string Single = "The slides are unlike those of the study, so the result is less certain.";
    public const string InGroup = "As a group, these patients' slides are unlike those of the study, so the result is less certain.";

    /// <summary>By this factor, a further sample of a tested cohort may be farther from its centre than that cohort was.</summary>
    private const double SamplingFactor = 1.2;

    private readonly Dictionary<string, double> distances = [];
    private readonly SlideLikeness? likeness;

    /// <inheritdoc cref="SlideDistance.Locate"/>
    private readonly Lazy<Dictionary<string, double[]>> places = new(() => []);

    public SlideCautions(TrainedModel model, IReadOnlyList<Example> patients)
    {
        if (model.Protocol.Inputs.Bags is not { UsesSums: true } || patients.Count == 0)
            return;
        var distance = new SlideDistance(model.Protocol, model.Totals!, model.HasNoisyTotals);
        if (!distance.Reference.IsUsable)
            return;

        distances = patients.ToDictionary(patient => patient.PatientId, patient => distance.Measure((PatientBag)patient.Bag!));
        likeness = new SlideLikeness(distance.Reference, [.. distances.Values]);
        places = new(() => patients.ToDictionary(patient => patient.PatientId, patient => distance.Locate((PatientBag)patient.Bag!)));
    }

    /// <summary>Lists all warnings of a result, those about the slides first.</summary>
    public static ImmutableArray<string> ListWarnings(Example patient, bool? isUnlike) =>
        isUnlike is true ? [patient.SlideWarning ?? Single, .. patient.InputWarnings] : patient.InputWarnings;

    /// <summary>Gives a patient the verdict on her slides; none if the model has no statistics of its slides.</summary>
    public Example Judge(Example patient)
    {
        if (likeness is null)
            return patient;
        if (likeness.IsUnlike(distances[patient.PatientId]))
            return patient with { SlideWarning = Single };
        return patient with { SlideWarning = likeness.IsGroupUnlike is true ? InGroup : "" };
    }

    /// <summary>Lists the patients whose slides, like their group's, lie among those of a cohort that has tested the model.</summary>
    public IEnumerable<string> ListCovered(TestedSlides tested)
    {
        var fromCentre = places.Value.ToDictionary(place => place.Key, place => Measure(place.Value, tested.Centre));
        if (likeness is { IsGroupUnlike: true } && SlideLikeness.Median(fromCentre.Values) > SamplingFactor * tested.Typical)
            return [];
        return fromCentre.Keys.Where(patient => fromCentre[patient] <= SamplingFactor * tested.Largest);
    }

    /// <summary>Describes these patients as a cohort that has tested a model; null if that has no statistics of its slides.</summary>
    public TestedSlides? Summarise(string model)
    {
        if (likeness is null)
            return null;

        var all = places.Value.Values;
        var centre = all.First().Select((_, column) => all.Average(place => place[column])).ToImmutableArray();

        // Without a patient herself, the centre would lie n / (n - 1) times as far from her, as it does from a new one.
        var leftOut = Math.Pow(all.Count / Math.Max(1.0, all.Count - 1), 2);
        var fromCentre = all.Select(place => leftOut * Measure(place, centre)).ToList();
        return new TestedSlides(model, centre, SlideLikeness.Median(fromCentre), fromCentre.Max());
    }

    /// <summary>Lists what holds for all patients together.</summary>
    public IEnumerable<string> ListForAll()
    {
        if (likeness is { IsGroupUnlike: null })
        {
            yield return $"With fewer than {SlideLikeness.MinGroup} patients, only slides that are very far from the study's are noticed. "
                + "Make sure that tissue and stain are the study's.";
        }

        if (likeness is { IsGroupUnlike: true })
            yield return "As a group, these slides are unlike those of the study. Tissue, stain, scanner or encoder may differ.";
    }

    /// <summary>Gets the mean squared difference of the z-scores.</summary>
    private static double Measure(double[] place, ImmutableArray<double> centre) =>
        place.Zip(centre, (x, y) => (x - y) * (x - y)).Average();
}
