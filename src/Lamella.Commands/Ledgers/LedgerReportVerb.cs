using System.CommandLine;

namespace Lamella.Commands;

/// <summary>
/// <c>ledger report FILE --study STUDY --out DIR</c>: writes results and report of a deployed study, from any copy of its ledger.
/// </summary>
internal static class LedgerReportVerb
{
    public static Command Create()
    {
        var file = LedgerVerb.File();
        var study = new Option<string>("--study")
        {
            Description = "Short name of the study, or the first digits of its hash.",
            Required = true,
        };
        var to = new Option<string>("--out")
        {
            Description = "Folder for results and report; existing files are replaced.",
            Required = true,
        };
        var command = new Command("report", "Verify a ledger, and write results and report of a study that ran at its sites.")
        {
            file, study, to,
        };
        command.SetAction(parsed =>
        {
            var (from, named, folder) = (parsed.GetRequiredValue(file), parsed.GetRequiredValue(study), parsed.GetRequiredValue(to));
            using var source = NamedLedger.Open(from);
            var made = DeployedStudy.Write(source, named, folder, $"./lamella ledger report FILE --study {named} --out DIR");
            parsed.InvocationConfiguration.Output.WriteLine(made);
        });
        return command;
    }
}
