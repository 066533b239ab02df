namespace Lamella.Worker;

/// <summary>Checks a site's bags against a protocol's file, and gives the commands that extract fitting ones.</summary>
internal static class ContractCheck
{
    /// <param name="loader">A site whose bags are open.</param>
    /// <param name="file">The protocol's file. One that a program has built does not exist.</param>
    /// <exception cref="LamellaException">The bags have another contract (<see cref="ErrorCodes.ContractMismatch"/>).</exception>
    public static void Require(SiteDataLoader loader, StudyProtocol protocol, string file)
    {
        try
        {
            loader.RequireContract();
        }
        catch (LamellaException fault) when (protocol.Inputs.Bags!.Extraction is not null && File.Exists(file))
        {
            throw new LamellaException(fault.Code, fault.Fault, DescribeRemedy(loader.Source, protocol, file), fault);
        }
    }

    private static string DescribeRemedy(SiteSource source, StudyProtocol protocol, string file)
    {
        var contract = $"{protocol.Study}.contract.json";
        var table = source.Map.Tables[0];
        var tableFile = ShellWord.Quote(Path.Combine(source.Folder, table.File));
        var id = ShellWord.Quote(table.Patient);
        return "Extract the slides with the protocol's contract, and put the new store in the place of the present one:\n"
            + $"  ./lamella encoder contract {ShellWord.Quote(file)} --out {contract}\n"
            + $"  ./lamella slides extract SLIDES --out NEW --table {tableFile} --id {id} --contract {contract}";
    }
}
