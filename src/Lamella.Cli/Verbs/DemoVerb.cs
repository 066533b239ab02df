namespace Lamella.Cli;

/// <summary><c>demo</c>: runs a whole study, from slides to report, on painted slides of four fictional hospitals.</summary>
internal static class DemoVerb
{
    private const string Purpose = "To demonstrate a study.", People = "the demo";

    /// <summary>Gets the size of the hospitals: small, yet large enough to train all three models.</summary>
    public static SyntheticOptions Hospitals { get; } = new() { PatientsPerSite = 70, HasFocalPattern = true };

    public static Command Create()
    {
        var output =
            new Option<string>("--out") { Description = "Folder for data, results and logs.", DefaultValueFactory = _ => "lamella-demo" };
        var verbose = new Option<bool>("--verbose") { Description = "Also show the commands that people would type, with their output." };
        var open = new Option<bool>("--open")
        {
            Description = "Leave the federation running with its web consoles, and print a sign-in link for each role.",
        };
        var command = new Command("demo", "Run a complete study with four fictional hospitals on this "
            + "machine, and write a report.") { output, verbose, open };
        command.SetAction((parsed, cancellation) => RunAsync(DemoFolder.Open(Path.GetFullPath(parsed.GetRequiredValue(output))),
            Hospitals, parsed.InvocationConfiguration.Output, parsed.GetValue(verbose), cancellation, parsed.GetValue(open)));
        return command;
    }

    /// <summary>Runs the study of a folder on generated hospitals.</summary>
    /// <param name="staysOpen">Whether the federation then runs with its consoles until it is stopped.</param>
    public static async Task RunAsync(DemoFolder folder, SyntheticOptions data, TextWriter output, bool isVerbose,
        CancellationToken cancellation, bool staysOpen = false)
    {
        var terminal = new DemoTerminal(isVerbose ? TextWriter.Synchronized(output) : TextWriter.Null);
        output.WriteLine("1/7  Painting slides for four fictional hospitals (all data are synthetic)");
        var hospitals = SyntheticConsortium.Write(folder.Data, data, cancellationToken: cancellation);

        output.WriteLine("2/7  Extracting feature bags from the slides at each hospital, with the built-in encoder");
        await Task.WhenAll(hospitals.Select(h => Task.Run(() => terminal.Show(DemoHospital.Extract(h, cancellation)), cancellation)));

        output.WriteLine("3/7  Starting a coordinator and four sites, each in its own process, connected by mutual TLS");
        var protocol = folder.ReadProtocol();
        await using var federation = await DemoFederation.StartAsync(folder, protocol, terminal, cancellation);
        if (ConfinedWorker.DescribeLack("The demo continues without it, because its data are synthetic.") is { } lack)
            output.WriteLine($"     {lack}");

        output.WriteLine("4/7  Proposing the study; each hospital checks it against its starting policy, and approves it");
        terminal.Show("(Birch's table uses Windows-1252, semicolons, decimal commas, and its own columns and codes; its map.yaml "
            + "translates them)");
        await federation.ProposeAsync(folder.Protocol, Purpose, People, cancellation);
        await ApproveAsync(protocol, hospitals);

        output.WriteLine("5/7  Training together: a model on clinical data, a regression on pooled tiles, an attention network");
        await federation.FollowAsync(cancellation);

        output.WriteLine("6/7  Naming the tissue of decisive tiles, from the painter's own labels; no person reads them");

        // In the consoles, the last hospital's review is left to the visitor.
        var reviewing = staysOpen ? hospitals.SkipLast(1) : hospitals;
        await new DemoTissue(folder, federation, data, terminal).ReviewAsync([.. reviewing], cancellation);

        if (staysOpen)
        {
            output.WriteLine("7/7  Proposing a second study, asking a question, and starting the consoles");
            var file = folder.WriteWaitingStudy();
            var second = ProtocolReader.ReadOrThrow(file);
            await federation.ProposeAsync(file, "To try an approval in the browser.", People, cancellation);
            await ApproveAsync(second, hospitals.SkipLast(1).Where(h => second.Sites.Any(s => s.Id.Value == h.Id)));
            await DemoQuestion.AskAsync(folder, federation, protocol, People, cancellation);
            await DemoConsoles.RunAsync(folder, federation, new SiteId(hospitals[^1].Id), output, cancellation);
            return;
        }

        output.WriteLine("7/7  Verifying the ledger and each hospital's egress log, and drawing maps");
        await federation.EndAsync(cancellation);
        Prove(folder, federation.CheckEgress(), terminal);
        var shown = hospitals[^1].Id;
        var cases = await DemoCases.WriteAsync(folder, new SiteId(shown), cancellation);
        Directory.Delete(folder.Hosts, recursive: true);
        PrintMore(folder, shown, hospitals[0], terminal);
        PrintSummary(folder, cases, output);

        Task ApproveAsync(StudyProtocol study, IEnumerable<SyntheticSite> sites) => Task.WhenAll(
            sites.Select(h => federation.ApproveAsync(study, new SiteId(h.Id), h.Folder, People, "data steward", cancellation)));
    }

    /// <summary>Reports the result of verifying ledger and egress logs.</summary>
    /// <exception cref="LamellaException">An egress log does not match the ledger.</exception>
    private static void Prove(DemoFolder folder, IReadOnlyDictionary<SiteId, EgressAuditResult> egress, DemoTerminal terminal)
    {
        using var ledger = LedgerSource.Open(Path.Combine(folder.FullName, StudyDownload.Ledger));
        var verdict = LedgerAudit.Run(ledger);
        if (verdict.Flaw is { } flaw)
            throw flaw;
        terminal.Show($"ledger: {verdict.Entries:N0} valid entries, "
            + $"{verdict.Sites.Sum(s => s.Value.Statements):N0} of them signed by sites");
        foreach (var (site, found) in egress)
        {
            if (found.Mismatches.Count > 0)
                throw new LamellaException(ErrorCodes.EgressMismatch, $"{site}: {found.Mismatches[0]}", "This is a bug. Please report it "
                    + $"and attach {folder.FullName}.");
            terminal.Show($"{site}: all {found.Lines:N0} lines of its egress log match the ledger: "
                    + $"{found.Statements:N0} statements, {found.UpdateBytes:N0} bytes of updates");
        }
    }

    /// <summary>Prints what else there is to look at.</summary>
    private static void PrintMore(DemoFolder folder, string shown, SyntheticSite hospital, DemoTerminal terminal)
    {
        var (results, data) = (ShellWord.Quote(folder.FullName), ShellWord.Quote(folder.Data));
        terminal.Show("Refute a map: draw a region in QuPath, export it as GeoJSON into a folder, and add --without FOLDER to this:");
        terminal.Show($"  ./lamella explain {results} --data {data} --site {shown} --out cases");
        terminal.Show(
            $"Name the tissue yourself: ./lamella review-tiles make {results} --data {data} --site {hospital.Id} --out tiles");
        terminal.Show(
            $"Ledger: {Path.Combine(folder.FullName, StudyDownload.Ledger)}; egress logs: {folder.Egress}; dossiers: {folder.Dossiers}");
        terminal.Show($"Slides: {DemoHospital.PageOf(hospital)} (each hospital has such a page)");
    }

    /// <summary>Prints the answers, what to open, and the commands to continue with real data.</summary>
    private static void PrintSummary(DemoFolder folder, string cases, TextWriter output)
    {
        output.WriteLine();
        var protocol = folder.ReadProtocol();
        ResultText.Write(output, protocol, ReportFindings.Read(folder.FullName, protocol));
        output.WriteLine($"""

            The hospitals exchanged only weights, counts, sums and accuracy figures.
            Open first: {cases}
              What each model looks at. Responders have a small focus; Elm also inks their lesions.
            Then the report: {Path.Combine(folder.FullName, ReportWriter.FileName)}
            Model with its passport: {Path.Combine(folder.FullName, StudyDownload.Passport)}

            With your own slides and table (docs/guides/researcher/own-data.md):
              ./lamella slides extract SLIDES --table DATA/table.csv --out DATA/store
              ./lamella study new --table DATA/table.csv --bags DATA/store --out study.yaml
              ./lamella study check study.yaml --data DATA
              ./lamella simulate study.yaml --data DATA --out RESULTS
            """);
    }
}
