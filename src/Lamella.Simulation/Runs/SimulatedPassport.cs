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

        var protocol = study.Protocol;
        if (protocol.IsEvaluation)
        {
            const string Reason = "This study trains nothing. Use the model that it tested.\n";
            DurableFile.ReplaceText(folder.PathOf(ResultsPassport.ReasonName), Reason);
            return;
        }

        var record = ArmRecord.Read(folder.PathOf(ArmRunner.RecordFile(key)))!;
        var metrics = report.Results.Runs.First(r => new ArmKey(r.Arm, r.Strategy, r.Seed) == key).Metrics;
        var passport = ModelPassport.Of(report, new FederatedRun(key.Strategy!, key.Seed, record.Outcomes, record.Status), metrics);
        using var weights = File.OpenRead(folder.PathOf(ArmRunner.ModelFile(key)));
        var declared = report.DeclaredProtocol is { Models: not null } whole ? whole : protocol;
        var totals = protocol.Inputs.UsesSums ? data[key.Seed].Totals : null;
        PassportFolder.Write(place, passport with { ProtocolSha256 = ProtocolEncoding.Hash(declared) }, declared, weights, totals,
            SimulatedSignatures.SignerOf(protocol.Study), SimulatedSignatures.SchemeName);
    }
}
