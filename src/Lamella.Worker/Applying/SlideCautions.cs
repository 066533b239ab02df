namespace Lamella.Worker;

/// <summary>Warns of new patients whose slides are unlike those of a model's study.</summary>
internal static class SlideCautions
{
    public const string Single = "The slides are unlike those of the study: do not rely on the result.";
    public const string InGroup = "As a group, these patients' slides are unlike those of the study: do not rely on the result.";

    /// <summary>Gets the patients with their verdicts; as they are, if the model has no statistics of its slides.</summary>
    /// <param name="cautions">Receives what holds for all of them.</param>
    public static List<Example> Judge(TrainedModel model, List<Example> patients, List<string> cautions)
    {
        if (model.Protocol.Inputs.Bags is not { UsesSums: true })
            return patients;
        var distance = new SlideDistance(model.Protocol, model.Totals!, model.HasNoisyTotals);
        if (!distance.Reference.IsUsable)
            return patients;

        var distances = patients.ConvertAll(patient => distance.Measure((PatientBag)patient.Bag!));
        var likeness = new SlideLikeness(distance.Reference, distances);
        if (likeness.IsGroupUnlike is null)
            cautions.Add($"With fewer than {SlideLikeness.MinGroup} patients, only slides that are very far from the study's are "
                + "noticed. Make sure that tissue and stain are the study's.");
        if (likeness.IsGroupUnlike is true)
            cautions.Add("WARNING: as a group, these slides are unlike those of the study. Tissue, stain, scanner or encoder may differ. "
                + "Do not rely on the results until the model has been tested on such patients.");
        return [.. patients.Zip(distances, (patient, own) => patient with { SlideWarning = Warn(likeness, own) })];
    }

    /// <summary>Lists all warnings of a result, those about the slides first.</summary>
    public static ImmutableArray<string> ListWarnings(Example patient, bool? isUnlike) =>
        isUnlike is true ? [patient.SlideWarning ?? Single, .. patient.InputWarnings] : patient.InputWarnings;

    private static string Warn(SlideLikeness likeness, double distance)
    {
        if (likeness.IsUnlike(distance))
            return Single;
        return likeness.IsGroupUnlike is true ? InGroup : "";
    }
}
