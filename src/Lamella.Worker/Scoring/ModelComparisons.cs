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
        if (ReadAllSeeds() is not { } seeds)
            return score;
        return score with { Difference = CompareWithOwn(seeds), OverClinical = CompareWithClinical(seeds) };
    }

    public void Save(TestedPatients tested) => DurableFile.Replace(FileOf(run), stream => JsonSerializer.Serialize(stream, tested, Json));

    /// <summary>Reads the scores of the model on clinical variables under a seed; null if they lack any of some patients.</summary>
    public float[]? ReadClinical(ImmutableArray<string> patients, ulong seed)
    {
        if (study.ClinicalBaselineOf(run.Strategy) is not { } name)
            return null;
        var clinical = Read(run with { Strategy = name, Seed = seed });
        if (clinical is null || patients.Except(clinical.Patients).Any())
            return null;
        return ScoresOf(patients, clinical);
    }

    private SiteDifference? CompareWithOwn(Dictionary<ulong, TestedPatients> seeds)
    {
        if (!study.Baselines.Local)
            return null;
        var difference = Compare(seeds, SiteDifference.Of);
        if (difference is not null && seeds.Values.Any(tested => tested.OwnIsUnfinished))
            return difference with { OwnIsUnfinished = true };
        return difference;
    }

    private SiteDifference? CompareWithClinical(Dictionary<ulong, TestedPatients> seeds)
    {
        var paired = new Dictionary<ulong, TestedPatients>();
        foreach (var (seed, tested) in seeds)
        {
            var clinical = ReadClinical(tested.Patients, seed);
            if (clinical is null)
                return null;

            // The clinical model takes the place of the site's own as the second of each pair.
            paired[seed] = tested with { Own = clinical };
        }

        return Compare(paired, SiteDifference.OfDifferentInputs);
    }

    /// <summary>Gets a model's scores of some patients; others may have withdrawn consent since it was tested.</summary>
    private float[] ScoresOf(ImmutableArray<string> patients, TestedPatients model)
    {
        var scores = model.Patients.Zip(model.Federated.Chunk(study.Task.Outputs)).ToDictionary();
        return [.. patients.SelectMany(patient => scores[patient])];
    }

    private SiteDifference? Compare(Dictionary<ulong, TestedPatients> seeds, SiteDifference.Comparison compare)
    {
        var tests = PairedScores.JoinFolds(study.Split, seeds.ToDictionary(s => s.Key, s => s.Value.ToPairs(study.Task.Outputs)));
        var minimum = study.Reporting.MinimumCell;
        var hasTooFew = tests.Values.Any(test => MinimumCell.GetSuppressionReason(study.Task, test.First, minimum) is not null);
        return hasTooFew ? null : compare(study, tests, testShare);
    }

    /// <summary>Reads the model's scores under every seed; null while one is missing.</summary>
    private Dictionary<ulong, TestedPatients>? ReadAllSeeds()
    {
        if (!study.Seeds.All(seed => File.Exists(FileOf(run with { Seed = seed }))))
            return null;
        return study.Seeds.ToDictionary(seed => seed, seed => Read(run with { Seed = seed })!);
    }

    private TestedPatients? Read(RunId scored)
    {
        var file = FileOf(scored);
        return File.Exists(file) ? JsonSerializer.Deserialize<TestedPatients>(File.ReadAllBytes(file), Json) : null;
    }

    private string FileOf(RunId scored) => Path.Combine(folder.StateOf(scored), JobFolder.Tested);
}
