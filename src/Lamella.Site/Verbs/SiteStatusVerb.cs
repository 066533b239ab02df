using System.CommandLine;

namespace Lamella.Site;

/// <summary><c>site status FOLDER</c>: shows connection, work and studies. Exit code 0: connected and no problems.</summary>
internal static class SiteStatusVerb
{
    public static Command Create()
    {
        var folder = SiteVerb.Folder();
        var json = VerbJson.CreateOption();
        var command = new Command("status", "Show the connection, the work and the studies of this site. Exit code: 0 connected and no "
            + "problems, otherwise 1.") { folder, json };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = SiteVerb.Ask(parsed.GetRequiredValue(folder));
            var status = await client.GetSiteAsync(cancellation);
            if (parsed.GetValue(json))
                VerbJson.Write(status, parsed.InvocationConfiguration.Output);
            else
                Show(status, ShellWord.Quote(parsed.GetRequiredValue(folder)), parsed.InvocationConfiguration.Output);

            // A study that waits is no fault of the program.
            var ofProgram = status.Health.Where(finding => finding.Check != WaitingHealth.Check);
            return new HealthReport(status.Site, [.. ofProgram]).Verdict == HealthVerdict.Pass ? 0 : 1;
        });
        return command;
    }

    private static void Show(SiteStatus status, string folder, TextWriter output)
    {
        output.WriteLine(
            $"{status.Site} at {status.Address}: {(status.IsConnected ? "connected" : TerminalAlert.In(output, "NOT CONNECTED"))}");
        output.WriteLine($"  {status.Words}");
        output.WriteLine($"  certificate valid until {status.CertificateUntil:yyyy-MM-dd}; {status.Entries} entries in the site's ledger, "
            + $"{status.Unsent} statements not sent yet");
        output.WriteLine($"  work: {status.Work ?? (status.IsPaused ? $"paused; resume: ./lamella site resume {folder}" : "none")}");
        output.WriteLine($"  worker: {status.Worker}");
        foreach (var problem in status.Health.Where(f => f.Verdict is HealthVerdict.Warn or HealthVerdict.Fail))
            SiteVerb.ShowProblem(problem, output);
        foreach (var study in status.Studies)
        {
            output.WriteLine();
            output.WriteLine($"Study {study.Name} ({Readable.Hash(study.Study)}): {StatusText.Of(study.Status)}. Proposed by "
                + $"{EventDescriber.Plain(study.ProposedBy)}. Purpose: {EventDescriber.Plain(study.Purpose)}");
            output.WriteLine($"  title: {EventDescriber.Plain(study.Title)}");
            WriteVersion(study.Version, output);
            output.WriteLine($"  requests, besides weights: {string.Join(", ", study.Metrics)}");
            var isOpen = study.Status.IsOpen();
            output.WriteLine("  this site " + (study.WhyNot ?? study.Restriction
                ?? (!isOpen ? "has approved it" : study.Expires is { } end ? $"takes part until {end:yyyy-MM-dd}" : "takes part")));
            if (study.Failure is { } code)
                output.WriteLine($"  its last work failed: {code}. The site's log has the cause; see docs/errors/{code}.md");
            if (study.Retired is not null || study.WhyNot is null)
                output.WriteLine($"  {study.Retired ?? study.Disclosure}");
            if (study.Attempt is { } attempt)
                output.WriteLine($"  {EventDescriber.Plain(attempt)}");
            if (study.Purged is { } purged)
            {
                output.WriteLine($"  what the study left here was deleted on {purged:yyyy-MM-dd}; your tables and slides are untouched");
                continue;
            }

            if (study.Against is { } against)
                output.WriteLine($"  this hospital's policy forbids it: {against}");
            var name = status.GetArgument(study);
            if (isOpen && (study.WhyNot is not null || study.NeedsNewApproval))
                output.WriteLine($"  check: ./lamella site check {folder} {name} --cohort NAME; review: ./lamella site "
                    + $"review {folder} {name} --cohort NAME --out dossier; approve: ./lamella site approve {folder} {name} "
                    + $"--cohort NAME --by NAME --role ROLE; reject: ./lamella site reject {folder} {name} --by NAME --reason WHY");
        }
    }

    private static void WriteVersion(StudyVersion? version, TextWriter output)
    {
        if (version is null)
            return;
        if (version.Next is { } next)
        {
            output.WriteLine($"  replaced by {Readable.Hash(next)}");
            return;
        }

        output.WriteLine($"  version {version.Number}; changed since version {version.Since}:");
        foreach (var change in version.Changes)
            output.WriteLine("    " + EventDescriber.Plain($"{change.What}: from '{change.Old}' to '{change.New}'"));
    }
}
