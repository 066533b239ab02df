namespace Lamella.Cli;

/// <summary>Writes the extraction contract that a protocol contains, so that a new store fits it.</summary>
internal static class ProtocolContract
{
    public static bool IsProtocol(string name) => Path.GetExtension(name) is ".yaml" or ".yml" or ".json" && File.Exists(name);

    /// <param name="options">The options that were given to change the contract.</param>
    /// <exception cref="LamellaException">There are such options, or the protocol is invalid or has no contract.</exception>
    public static void Write(string file, string output, List<string> options)
    {
        if (options.Count > 0)
        {
            throw new LamellaException(ErrorCodes.UsageWrong, "A protocol decides its whole contract.",
                $"Leave out {string.Join(", ", options)}.");
        }

        var protocol = PilotQuestion.ReadProtocol(SourceFile.ReadText(file, "study protocol"), file);
        if (protocol.Inputs.Bags?.Extraction is not { } extraction)
        {
            throw new LamellaException(ErrorCodes.UsageWrong, $"'{file}' has no inputs.bags.extraction.",
                "Use contract.json of the store from which the study was drafted.");
        }

        DurableFile.ReplaceText(output, ContractText.Write(extraction));
    }
}
