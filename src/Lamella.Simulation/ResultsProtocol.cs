namespace Lamella.Simulation;

/// <summary>Finds the protocol of a finished study in its results.</summary>
internal static class ResultsProtocol
{
    /// <summary>The ledgers of <c>simulate</c> and <c>study fetch</c>.</summary>
    private static readonly string[] Ledgers = [Path.Combine("state", "federation", "ledger.db"), "ledger.txt"];

    /// <summary>Reads the folder's protocol file. Results of the first release have none; their protocol is in their ledger.</summary>
    /// <exception cref="LamellaException">The folder has neither (<see cref="ErrorCodes.FileMissing"/>), or they are invalid.</exception>
    public static StudyProtocol Read(string results)
    {
        var file = Path.Combine(results, ProtocolYaml.FileName);
        return (File.Exists(file) ? null : FindInLedger(results)) ?? ProtocolReader.ReadFinished(file);
    }

    private static StudyProtocol? FindInLedger(string results)
    {
        if (Ledgers.Select(name => Path.Combine(results, name)).FirstOrDefault(File.Exists) is not { } path)
            return null;
        var study = ResultsFile.ReadResults(Path.Combine(results, ResultsFile.ResultsName)).ProtocolSha256;
        using var ledger = LedgerSource.Open(path);
        var proposal = ledger.Select(entry => EventEncoding.Decode(entry.Body.AsSpan())).OfType<StudyProposed>()
            .FirstOrDefault(proposed => proposed.Study == study);
        return proposal is null ? null : ProtocolEncoding.Decode(Encoding.UTF8.GetBytes(proposal.Protocol));
    }
}
