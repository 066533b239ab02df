using System.CommandLine;

namespace Lamella.Site;

/// <summary><c>site egress show|verify|kinds</c>: shows and checks what has left this hospital.</summary>
internal static class SiteEgressVerb
{
    public static Command Create() =>
        new("egress", "Show what has left this hospital, and compare it with the ledger.") { Show(), Verify(), Kinds() };

    private static Command Show()
    {
        var folder = SiteVerb.Folder();
        var command = new Command("show", "Print the egress log: everything that left, oldest first.") { folder };
        command.SetAction(parsed =>
        {
            using var lines = EgressLog.OpenText(SiteVerb.Open(parsed.GetRequiredValue(folder)).EgressLog);
            foreach (var r in EgressLog.Read(lines))
            {
                var many = r.Count > 1 ? $" x{r.Count}" : "";
                parsed.InvocationConfiguration.Output.WriteLine($"{r.Index,6}  "
                    + $"{EventDescriber.Time(r.Time)}  {r.Kind + many,-18}  {r.Bytes,12:N0} bytes  {EventDescriber.Plain(r.About)}");
            }
        });
        return command;
    }

    private static Command Kinds()
    {
        var command = new Command("kinds", "List every kind of message that can leave a site, with its fields and maximum size.");
        command.SetAction(parsed =>
        {
            foreach (var kind in EgressKinds.All)
            {
                var most = kind.MaxBytes == long.MaxValue ? "as the study's model"
                    : $"{kind.MaxBytes:N0} bytes";
                parsed.InvocationConfiguration.Output.WriteLine(
                    $"{kind.Name,-10}  at most {most}{(kind.IsSummarised ? ", counted and logged later, in one line a round" : "")}: "
                        + $"{string.Join(", ", kind.Fields.Select(f => f.Words))}");
            }
        });
        return command;
    }

    private static Command Verify()
    {
        var folder = SiteVerb.Folder();
        var ledger = new Option<string?>("--ledger")
        {
            Description = "A ledger from the coordinator (study fetch, ledger export); default: the site's own verified copy."
        };
        var json = VerbJson.CreateOption();
        var command = new Command("verify",
            "Check the egress log, and compare it with the ledger, including the number of bytes.") { folder, ledger, json };
        command.SetAction(async (parsed, cancellation) =>
        {
            var verdict = await CheckAsync(parsed.GetRequiredValue(folder), parsed.GetValue(ledger), cancellation);
            if (parsed.GetValue(json))
                VerbJson.Write(verdict, parsed.InvocationConfiguration.Output);
            else
                Print(verdict, parsed.InvocationConfiguration.Output);
            return verdict.Mismatches.Count == 0
                ? 0
                : throw new LamellaException(ErrorCodes.EgressMismatch, "The egress log and the ledger differ in "
                    + $"{verdict.Mismatches.Count} {(verdict.Mismatches.Count == 1 ? "place" : "places")}.",
                    "Do not change the folder. Investigate each mismatch above.");
        });
        return command;
    }

    /// <summary>
    /// Compares log and ledger in the running site, or in this process if the site is stopped or another ledger is given.
    /// </summary>
    private static async Task<EgressAuditResult> CheckAsync(string folder, string? ledger, CancellationToken cancellation)
    {
        var place = SiteVerb.Open(folder);
        using var client = SiteVerb.Ask(folder);
        if (ledger is null && await client.IsRunningAsync(cancellation))
            return await client.VerifyEgressAsync(cancellation);
        return OfflineEgressAudit.Run(place, ledger);
    }

    private static void Print(EgressAuditResult verdict, TextWriter output)
    {
        foreach (var kind in verdict.Kinds)
            output.WriteLine(
                $"  {kind.Kind,-18}  {kind.Count,8:N0}  {kind.Bytes,14:N0} bytes");
        foreach (var note in verdict.Notes)
            output.WriteLine($"  note: {EventDescriber.Plain(note)}");
        foreach (var mismatch in verdict.Mismatches)
            output.WriteLine($"  MISMATCH: {EventDescriber.Plain(mismatch)}");
        if (verdict.Mismatches.Count == 0)
            output.WriteLine($"The log is valid and matches the ledger: {verdict.Lines} lines, "
                + $"{verdict.Statements} statements, {verdict.UpdateBytes:N0} bytes of updates.");
    }
}
