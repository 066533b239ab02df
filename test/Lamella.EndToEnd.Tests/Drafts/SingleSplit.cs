namespace Lamella.EndToEnd.Tests;

/// <summary>Replaces a draft's cross-validation by one random split, as authors do who want validation patients.</summary>
internal static class SingleSplit
{
    private const string Network = "models.network.";

    /// <summary>A network that is trained by plain steps, and stops where the validation patients say.</summary>
    private static readonly string[] WithValidation =
    [
        "primary=validation", "split.validationShare=0.15", Network + "model.clinicalSteps=~", Network + "model.clinicalSpeed=3.3",
        Network + "model.clinicalPenalty=~", Network + "model.leaky=~",
        Network + "training={rounds: 24, roundSteps: 8, batch: 16, tilesPerStep: 256, earlyStopping: {minRounds: 14, patience: 5}}",
        Network + "training.optimiser={kind: adamW, learningRate: 0.009, weightDecay: 0.7, schedule: cosine, keepState: true}",
    ];

    /// <summary>Writes the split into a drafted protocol.</summary>
    /// <param name="validates">Whether validation patients choose the primary model.</param>
    public static DraftedStudy WithSingleSplit(this DraftedStudy study, bool validates = false)
    {
        List<string> settings = ["split={kind: seeded, testShare: 0.3}"];
        var models = ProtocolReader.ReadOrThrow(study.File).Models;

        // Penalties are chosen in folds.
        settings.Add(models is null ? "strategies=[{kind: lbfgs}]" : "models.regression.strategy={kind: lbfgs}");
        if (models?.Any(model => model.Model.AverageWith is not null) is true)
            settings.Add(Network + "model.averageWith=~");
        if (validates)
            settings.AddRange(WithValidation);

        var protocol = ProtocolReader.ReadOrThrow(study.File, settings);
        File.WriteAllText(study.File, ProtocolYaml.Write(protocol, protocol.Seeds) + "runs: deployed\n");
        return study;
    }
}
