using System.Text.Json.Serialization;

namespace Lamella.Worker;

/// <summary>
/// Compares a federated model, patient by patient, with the site's own model and with the study's model on clinical variables alone. The
/// patients' scores stay at the site.
/// </summary>
internal sealed class ModelComparisons(JobFolder folder, StudyProtocol study, RunId run, double testShare)
{
    /// <summary>A model that cannot be fitted to a site's patients may give scores that are not finite.</summary>
    private static readonly JsonSerializerOptions Json = new() { NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals };

    /// <summary>Saves the scores of a run's test patients, and adds the differences once every seed was scored.</summary>
    public SiteScore AddTo(SiteScore score, TestedPatients tested)
    {
        if (study.Reporting.Verdict is null || study.Plan.HasTotals)
            return score;
        Save(tested);
        if (Read(run.Strategy) is not { } seeds)
            return score;
        var own = study.Baselines.Local ? Compare(seeds, SiteDifference.Of) : null;
        return score with
        {
            Difference = own is not null && seeds.Values.Any(s => s.OwnIsUnfinished) ? own with { OwnIsUnfinished = true } : own,
            OverClinical = study.ClinicalBaselineOf(run.Strategy) is { } name && Read(name) is { } clinical
                && seeds.All(s => !s.Value.Patients.Except(clinical[s.Key].Patients).Any())
                ? Compare(seeds.ToDictionary(s => s.Key, s => s.Value with { Own = ScoresOf(s.Value.Patients, clinical[s.Key]) }),
                    SiteDifference.OfDifferentInputs)
                : null,
        };
    }

    public void Save(TestedPatients tested) => DurableFile.Replace(FileOf(run), stream => JsonSerializer.Serialize(stream, tested, Json));

    /// <summary>Reads the scores of the model on clinical variables under the run's seed; null if they lack any of some patients.</summary>
    public float[]? ReadClinical(ImmutableArray<string> patients) =>
        study.ClinicalBaselineOf(run.Strategy) is { } name && FileOf(run with { Strategy = name }) is var file && File.Exists(file)
        && JsonSerializer.Deserialize<TestedPatients>(File.ReadAllBytes(file), Json) is { } clinical && !patients.Except(clinical.Patients)
        .Any()
            ? ScoresOf(patients, clinical) : null;

    /// <summary>Gets a model's scores of some patients; others may have withdrawn consent since it was tested.</summary>
    private float[] ScoresOf(ImmutableArray<string> patients, TestedPatients model)
    {
        var scores = model.Patients.Zip(model.Federated.Chunk(study.Task.Outputs)).ToDictionary();
        return [.. patients.SelectMany(patient => scores[patient])];
    }

    private SiteDifference? Compare(Dictionary<ulong, TestedPatients> seeds, SiteDifference.Comparison compare)
    {
        var tests = PairedScores.JoinFolds(study.Split, seeds.ToDictionary(s => s.Key, s => s.Value.ToPairs(study.Task.Outputs)));
        return tests.Values.Any(t => MinimumCell.GetSuppressionReason(study.Task, t.First, study.Reporting.MinimumCell) is not null) ? null
            : compare(study, tests, testShare);
    }

    /// <summary>Reads a strategy's scores under every seed; null while one is missing.</summary>
    private Dictionary<ulong, TestedPatients>? Read(string strategy)
    {
        var files = study.Seeds.ToDictionary(seed => seed, seed => FileOf(run with { Strategy = strategy, Seed = seed }));
        return files.Values.All(File.Exists)
            ? files.ToDictionary(f => f.Key, f => JsonSerializer.Deserialize<TestedPatients>(File.ReadAllBytes(f.Value), Json)!) : null;
    }

    private string FileOf(RunId scored) => Path.Combine(folder.StateOf(scored), JobFolder.Tested);
}
