namespace Lamella.Cli;

/// <summary><c>demo</c>: runs a whole study, from slides to report, on painted slides of four fictional hospitals.</summary>
internal static class DemoVerb
{
    private const string Purpose = "To demonstrate a study.", People = "the demo";

    /// <summary>Gets the size of the hospitals: small, yet large enough to train all three models.</summary>
    public static SyntheticOptions Hospitals { get; } = new()
    {
        PatientsPerSite = 70,
        HasFocalPattern = true,
        // A further thread paints while another waits for the encoder or the disk.
        Threads = Environment.ProcessorCount + 1,
    };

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
        command.SetAction((parsed, cancellation) =>
        {
            // .NET cannot serve TLS 1.3 on macOS or Windows 10, and only Linux has the sites' sandbox.
            var hostsFederation = OperatingSystem.IsLinux();
            if (parsed.GetValue(open) && !hostsFederation)
                throw new LamellaException(ErrorCodes.UsageWrong, "The consoles need a federation, which the demo hosts only on Linux.",
                    "Repeat the command without --open, or in a virtual machine with Linux.");
            var folder = DemoFolder.Open(Path.GetFullPath(parsed.GetRequiredValue(output)));
            var writer = parsed.InvocationConfiguration.Output;
            return hostsFederation
                ? RunAsync(folder, writer, parsed.GetValue(verbose), parsed.GetValue(open), cancellation)
                : SimulateAsync(folder, writer, parsed.GetValue(verbose), cancellation);
        });
        return command;
    }

    /// <summary>Runs the study of a folder on generated hospitals.</summary>
    /// <param name="staysOpen">Whether the federation then runs with its consoles until it is stopped.</param>
    private static async Task RunAsync(DemoFolder folder, TextWriter output, bool isVerbose, bool staysOpen, CancellationToken cancellation)
    {
        var terminal = new DemoTerminal(isVerbose ? TextWriter.Synchronized(output) : TextWriter.Null);
        var hospitals = await PrepareAsync(folder, output, terminal, stepCount: 7, cancellation);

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
        await new DemoTissue(folder, federation, Hospitals, terminal).ReviewAsync([.. reviewing], cancellation);

        if (staysOpen)
        {
            output.WriteLine("7/7  Proposing a second study, asking a question, and starting the consoles");
            var file = folder.WriteWaitingStudy();
            var second = ProtocolReader.ReadOrThrow(file);

            // A visitor may have corrected or cancelled it since the last start.
            if (!await federation.HasEndedAsync(second, cancellation))
            {
                await federation.ProposeAsync(file, "To try an approval in the browser.", People, cancellation);
                await ApproveAsync(second, hospitals.SkipLast(1).Where(h => second.Sites.Any(s => s.Id.Value == h.Id)));
            }

            await DemoQuestion.AskAsync(folder, federation, protocol, People, cancellation);
            await DemoConsoles.RunAsync(folder, federation, new SiteId(hospitals[^1].Id), output, cancellation);
            return;
        }

        output.WriteLine("7/7  Verifying the ledger and each hospital's egress log, and drawing heatmaps");
        await federation.EndAsync(cancellation);
        var shown = hospitals[^1].Id;
        var proving = Task.Run(() => Prove(folder, federation.CheckEgress(), terminal), cancellation);
        var drawing = DemoCases.WriteAsync(folder, new SiteId(shown), cancellation);
        await Task.WhenAll(proving, drawing);
        var cases = await drawing;
        Directory.Delete(folder.Hosts, recursive: true);
        PrintMore(folder, shown, hospitals[0], terminal);
        const string Manner = "The hospitals exchanged only weights, encrypted own models, counts, sums and accuracy figures.";
        PrintSummary(folder, folder.FullName, cases, Manner, output);

        Task ApproveAsync(StudyProtocol study, IEnumerable<SyntheticSite> sites) =>
            Task.WhenAll(sites.Select(site => ApproveAtAsync(study, site)));

        Task ApproveAtAsync(StudyProtocol study, SyntheticSite site)
        {
            // The review makes the same trials, so the check runs only where its output is shown.
            var skipsCheck = !isVerbose || site != hospitals[0];
            var id = new SiteId(site.Id);
            return federation.ApproveAsync(study, id, site.Folder, People, "data steward", cancellation, skipsCheck: skipsCheck);
        }
    }

    /// <summary>Runs the same study in this process, where the system cannot host a federation.</summary>
    private static async Task SimulateAsync(DemoFolder folder, TextWriter output, bool isVerbose, CancellationToken cancellation)
    {
        var terminal = new DemoTerminal(isVerbose ? TextWriter.Synchronized(output) : TextWriter.Null);
        output.WriteLine("A federation needs Linux, so the demo simulates its study on this system, without a sandbox.");
        var hospitals = await PrepareAsync(folder, output, terminal, stepCount: 4, cancellation);

        output.WriteLine("3/4  Simulating the study: a model on clinical data, a regression on pooled tiles, an attention network");
        await terminal.ShowAsync(cancellation, "simulate", folder.Protocol, "--data", folder.Data, "--out", folder.Simulated);

        output.WriteLine("4/4  Drawing heatmaps");
        var cases = await DemoCases.DrawAsync(folder, folder.Simulated, new SiteId(hospitals[^1].Id), cancellation);
        PrintSummary(folder, folder.Simulated, cases, "This was a simulation, without connections, approvals or a tissue review.", output);
    }

    /// <summary>Paints the hospitals' slides and extracts their bags.</summary>
    private static async Task<IReadOnlyList<SyntheticSite>> PrepareAsync(DemoFolder folder, TextWriter output, DemoTerminal terminal,
        int stepCount, CancellationToken cancellation)
    {
        output.WriteLine($"1/{stepCount}  Painting slides for four fictional hospitals (all data are synthetic)");
        var hospitals = SyntheticConsortium.Write(folder.Data, Hospitals, cancellationToken: cancellation);

        output.WriteLine($"2/{stepCount}  Extracting feature bags from the slides at each hospital, with the built-in encoder");
        await Task.WhenAll(hospitals.Select(h => Task.Run(() => terminal.Show(DemoHospital.Extract(h, cancellation)), cancellation)));
        return hospitals;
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
        terminal.Show("Refute a heatmap: draw a region in QuPath, export it as GeoJSON into a folder, and add --without FOLDER to this:");
        terminal.Show($"  ./lamella explain {results} --data {data} --site {shown} --out cases");
        terminal.Show(
            $"Name the tissue yourself: ./lamella review-tiles make {results} --data {data} --site {hospital.Id} --out tiles");
        terminal.Show(
            $"Ledger: {Path.Combine(folder.FullName, StudyDownload.Ledger)}; egress logs: {folder.Egress}; dossiers: {folder.Dossiers}");
        terminal.Show($"Slides: {DemoHospital.PageOf(hospital)} (each hospital has such a page)");
    }

    private static void PrintModelsByHospital(StudyProtocol protocol, ModelFigures figures, TextWriter output)
    {
        PrintRow("AUC of each model at", protocol.MainSites.Select(site => site.Value));
        foreach (var home in protocol.MainSites)
            PrintModel($"{home} alone", ArmId.OwnModel(home));
        PrintModel("federated", ArmId.Federated(figures.Model!));

        void PrintModel(string name, ArmId model) =>
            PrintRow(name, protocol.MainSites.Select(site => ReportFormat.Value(figures.Find(model, PatientScope.At(site))?.Value)));

        void PrintRow(string name, IEnumerable<string> cells) =>
            output.WriteLine($"{name,-23}{string.Concat(cells.Select(cell => $"{cell,7}"))}");
    }

    /// <summary>Prints the answers, what to open, and the commands to continue with real data.</summary>
    /// <param name="manner">A sentence on how the study ran.</param>
    private static void PrintSummary(DemoFolder folder, string results, string cases, string manner, TextWriter output)
    {
        output.WriteLine();
        var protocol = folder.ReadProtocol();
        var findings = ReportFindings.Read(results, protocol);
        ResultText.Write(output, protocol, findings);
        output.WriteLine();
        PrintModelsByHospital(protocol, findings.AllFigures, output);
        output.WriteLine($"""

            {manner}
            Open first: {cases}
              What each model looks at. Responders have a small focus; Elm also inks their lesions.
              A model that learns the ink fails elsewhere: see Elm's row in the table above.
            Then the report: {Path.Combine(results, ReportWriter.FileName)}
            Model with its passport: {Path.Combine(results, StudyDownload.Passport)}

            With your own slides and table (docs/tutorials/first-study.md):
              ./lamella pilot SLIDES TABLE
            """);
    }
}
