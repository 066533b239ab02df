namespace Lamella.EndToEnd.Tests;

/// <summary>
/// The settings that Lamella 0.3.0 drafts for one or two hospitals: no masks, five random splits, and hidden rare codes. Users keep such
/// protocols.
/// </summary>
internal static class UnmaskedRecipe
{
    private const string Network = "models.network.";

    /// <summary>Writes them into a drafted protocol.</summary>
    /// <param name="validates">Whether validation patients choose the primary model, as in a study of 200 patients.</param>
    public static DraftedStudy WithoutMasks(this DraftedStudy study, bool validates = false)
    {
        var drafted = ProtocolReader.ReadOrThrow(study.File);
        List<string> settings =
        [
            "seeds=[42, 43, 44, 45, 46]", "split={kind: seeded, testShare: 0.3}", "secureAggregation=~", "inputs.smallestGroup=10",
            "training.rounds=20", drafted.Task is BinaryTask or SurvivalTask ? "analyses.version=~" : "analyses=~",
        ];
        if (drafted.Task is SurvivalTask)
            settings.Add("task.loss=breslow");
        settings.AddRange(drafted.Models is null ? ["strategies.0.chooseRidge=~", "strategies.0.blendRidge=~"]
            : OfSeveralModels(validates));

        var protocol = ProtocolReader.ReadOrThrow(study.File, settings);
        File.WriteAllText(study.File, ProtocolYaml.Write(protocol, protocol.Seeds) + "runs: deployed\n");
        return study;
    }

    private static string[] OfSeveralModels(bool validates)
    {
        string[] choice = validates
            ? ["primary=validation", "split.validationShare=0.15", Network + "training.earlyStopping={minRounds: 14, patience: 5}"]
            : ["primary=regression", Network + "training.earlyStopping={share: 0.2, minPatients: 5, minRounds: 14, patience: 5}"];
        return
        [
            "models.regression.strategy={kind: lbfgs}", Network + "model.clinicalSteps=~", Network + "model.clinicalSpeed=3.3",
            Network + "model.clinicalPenalty=~", Network + "model.leaky=~",
            Network + "training={rounds: 24, roundSteps: 8, batch: 16, tilesPerStep: 256}",
            Network + "training.optimiser={kind: adamW, learningRate: 0.009, weightDecay: 0.7, schedule: cosine, keepState: true}",
            .. choice,
        ];
    }
}
