namespace Lamella.Simulation;

/// <summary>Writes the federated model of a study's first strategy and first seed with a passport that no federation signed.</summary>
internal sealed class SimulatedPassport(Study study, OutputFolder folder, IReadOnlyDictionary<ulong, StudyData> data)
{
    private readonly ArmKey key = new(ArmNames.Federated, study.Protocol.Strategies[0].Name, data.Keys.Min());

    /// <summary>Writes the passport's folder, or the reason why the model cannot be applied to other patients.</summary>
    public void Write(ReportModel report)
    {
        var place = folder.PathOf(ResultsPassport.FolderName);

        // Another seed may have written a model with other files.
        PassportFolder.Clear(place);
        File.Delete(folder.PathOf(ResultsPassport.ReasonName));

        var record = ArmRecord.Read(folder.PathOf(ArmRunner.RecordFile(key)))!;
        var chosen = SettingTuner.SettingsOf(study.Protocol).FirstOrDefault(s => s.Name == record.Setting);
        var protocol = chosen is null ? study.Protocol : chosen.ApplyTo(study.Protocol) with { Seeds = [key.Seed] };
        if (GetBlockingReason(protocol) is { } reason)
        {
            DurableFile.ReplaceText(folder.PathOf(ResultsPassport.ReasonName), reason + "\n");
            return;
        }

        var passport = ModelPassport.Of(report, new FederatedRun(key.Strategy!, key.Seed, record.Outcomes, record.Status), Score(report));
        using var weights = File.OpenRead(folder.PathOf(ArmRunner.ModelFile(key)));
        var declared = report.DeclaredProtocol is { Models: not null } whole ? whole : protocol;
        PassportFolder.Write(place,
            passport with { ProtocolSha256 = ProtocolEncoding.Hash(declared), Limits = [.. passport.Limits, .. DescribeChoice(record)] },
            declared, weights, GetTotals(protocol), SimulatedSignatures.SignerOf(protocol.Study), SimulatedSignatures.SchemeName);
    }

    private static string? GetBlockingReason(StudyProtocol protocol) =>
        protocol.IsEvaluation ? "This study trains nothing. Use the model that it tested."
        : protocol.Inputs.IsHarmonised ? "Harmonised inputs depend on the outcomes at each hospital, which are unknown for new patients. "
            + "Repeat the study with 'standardise: site' or 'standardise: federated'."
        : !protocol.Training.KeepLocal.IsEmpty ? "Each hospital has layers of its own. Repeat the study without 'keepLocal'."
        : null;

    /// <summary>Gets the results of this one model. Those of a cross-validation are about the models of all folds.</summary>
    private ImmutableArray<MetricResult> Score(ReportModel report)
    {
        if (study.Protocol.Split is not FoldSplit)
            return report.Results.Runs.First(r => new ArmKey(r.Arm, r.Strategy, r.Seed) == key).Metrics;
        var predictions = folder.ReadPredictions(key);
        return RunScorer.Evaluate(study.Protocol, predictions, RunScorer.CountedSites(study.Protocol, [predictions]));
    }

    /// <summary>Gets the sums that scaled the model's inputs; a chosen setting may have other inputs than the study.</summary>
    private ColumnSums? GetTotals(StudyProtocol protocol) => !protocol.Inputs.UsesSums ? null
        : (study.Protocol.Tune is null ? data[key.Seed] : new StudyDataLoader(study.With(protocol)).Load(key.Seed)).Totals;

    private IEnumerable<string> DescribeChoice(ArmRecord record)
    {
        if (study.Protocol.Split is FoldSplit split)
            yield return $"This is the model of one of {split.Folds} folds, with its results on that fold. The report joins all folds.";
        if (study.Protocol.Tune is not null)
            yield return $"The model's setting was chosen on training patients: {record.Setting}. The protocol in this folder has that "
                + $"setting; the study's protocol has the SHA-256 {study.ProtocolSha256}.";
    }
}
