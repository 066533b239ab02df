namespace Lamella.Worker;

/// <summary>Reads and predicts the patients to whom a hospital applies the model of a passport.</summary>
internal sealed class NewPatients
{
    private const string NoSlides = "No usable slide was found for this patient.";

    private readonly bool hasPictures;
    private readonly TrainedModel model;
    private readonly string predicts;
    private readonly List<string> withoutSlides = [], cautions = [];

    /// <exception cref="LamellaException">The passport or the patients' data are invalid.</exception>
    public NewPatients(ViewerJob job)
    {
        hasPictures = SlideStoreFolder.FindStoreOf(job.Map.Bags) is not null;
        var passport = PassportFolder.Open(job.Passport!);
        (model, predicts) = (TrainedModel.Open(passport), passport.Passport.Predicts);
        (All, var inputs) = model.ReadWithCautions(job.Map, job.MapFile, withoutSlides, cautions);
        cautions.AddRange(inputs.ListForAll(hasOwnMap: false));
        Warnings = All.ToDictionary(patient => patient.PatientId, patient => patient.InputWarnings);
    }

    public IReadOnlyList<Example> All { get; }

    /// <summary>Gets the warnings about each patient's clinical values and slides.</summary>
    public Dictionary<string, ImmutableArray<string>> Warnings { get; }

    public PredictionList Predict(CancellationToken cancellation)
    {
        var (protocol, results) = (model.Protocol, model.Predict(All, cancellation));
        var patients = results
            .Select(p => new PredictedPatient(p.Patient, p.Scores, p.Warnings))
            .Concat(withoutSlides.Select(name => new PredictedPatient(name, [], [NoSlides])));
        var ofSlides = results.Exists(p => p.IsUnlike is null) ? ModelSummary.SlidesUnchecked : "";
        string[] general = [protocol.Caution, .. cautions, ofSlides, CasePage.MaybeTrained];
        return new PredictionList(protocol.Title, predicts, PredictionsFile.NameScores(protocol.Task), [.. patients],
            [.. general.Where(caution => caution.Length > 0)], HasMaps: hasPictures && protocol.Inputs.Bags is { Kind: BagKind.Tiles });
    }
}
