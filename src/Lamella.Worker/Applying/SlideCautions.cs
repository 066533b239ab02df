namespace Lamella.Worker;

/// <summary>Finds the patients whose slides are unlike those of a model's study. A prediction and a validation both ask here.</summary>
internal sealed class SlideCautions
{
    public const string Single = "The slides are unlike those of the study, so the result is less certain.";
    public const string InGroup = "As a group, these patients' slides are unlike those of the study, so the result is less certain.";

    /// <summary>By this factor, a further sample of a tested cohort may be farther from the study than that cohort was.</summary>
    private const double SamplingFactor = 1.2;

    private readonly Dictionary<string, double> distances = [];
    private readonly SlideLikeness? likeness;

    public SlideCautions(TrainedModel model, IReadOnlyList<Example> patients)
    {
        if (model.Protocol.Inputs.Bags is not { UsesSums: true } || patients.Count == 0)
            return;
        var distance = new SlideDistance(model.Protocol, model.Totals!, model.HasNoisyTotals);
        if (!distance.Reference.IsUsable)
            return;

        distances = patients.ToDictionary(patient => patient.PatientId, patient => distance.Measure((PatientBag)patient.Bag!));
        likeness = new SlideLikeness(distance.Reference, [.. distances.Values]);
        Typical = SlideLikeness.Median(distances.Values);
    }

    /// <summary>Gets the median of the patients' distances; null if the model has no statistics of its slides.</summary>
    private double? Typical { get; }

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

    /// <summary>Gets whether a cohort that has tested the model had slides as far from the study as a patient's, and her group's.</summary>
    public bool IsCovered(Example patient, TestedSlides tested)
    {
        if (likeness is null)
            return false;

        var isGroupCovered = likeness.IsGroupUnlike is not true || Typical <= SamplingFactor * tested.Typical;
        return isGroupCovered && distances[patient.PatientId] <= SamplingFactor * tested.Largest;
    }

    /// <summary>Describes these patients as a cohort that has tested a model; null if that has no statistics of its slides.</summary>
    public TestedSlides? Summarise(string model) => Typical is { } typical ? new(model, typical, distances.Values.Max()) : null;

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
}
