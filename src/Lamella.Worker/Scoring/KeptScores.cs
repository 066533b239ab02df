using System.Text.Json.Serialization;

namespace Lamella.Worker;

/// <summary>Keeps a model's scores of the test patients, so that the models on slides can be compared with the clinical one.</summary>
internal sealed class KeptScores(JobFolder folder, StudyProtocol study, RunId run)
{
    /// <summary>A model that cannot be fitted to a site's patients may give scores that are not finite.</summary>
    private static readonly JsonSerializerOptions Json = new() { NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals };

    public void Save(TestedPatients tested) => DurableFile.Replace(FileOf(run), stream => JsonSerializer.Serialize(stream, tested, Json));

    /// <summary>Reads the scores of the model on clinical variables under the run's seed; null if they lack any of some patients.</summary>
    public float[]? ReadClinical(ImmutableArray<string> patients)
    {
        if (study.ClinicalBaselineOf(run.Strategy) is not { } name)
            return null;
        var file = FileOf(run with { Strategy = name });
        if (!File.Exists(file))
            return null;

        var clinical = JsonSerializer.Deserialize<TestedPatients>(File.ReadAllBytes(file), Json)!;
        if (patients.Except(clinical.Patients).Any())
            return null;

        // Other patients may have withdrawn consent since the model was tested.
        var scores = clinical.Patients.Zip(clinical.Federated.Chunk(study.Task.Outputs)).ToDictionary();
        return [.. patients.SelectMany(patient => scores[patient])];
    }

    private string FileOf(RunId scored) => Path.Combine(folder.StateOf(scored), JobFolder.Tested);
}
