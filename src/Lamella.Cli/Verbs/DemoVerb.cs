namespace Lamella.Cli;

/// <summary><c>demo</c>: runs a whole study, from slides to report, on painted slides of four fictional hospitals.</summary>
internal static class DemoVerb
{
    private const string Purpose = "To demonstrate a study.", People = "Demo (nobody)";

    public static Command Create()
    {
        var output =
            new Option<string>("--out") { Description = "Folder for data, results and logs.", DefaultValueFactory = _ => "lamella-demo" };
        var command = new Command("demo", "Run a complete study with four fictional hospitals on this "
            + "machine, and write a report.") { output };
        command.SetAction(
            (parsed, cancellation) => RunAsync(DemoFolder.Open(Path.GetFullPath(parsed.GetRequiredValue(output))), cancellation));
        return command;
    }

    private static async Task<int> RunAsync(DemoFolder folder, CancellationToken cancellation)
    {
        Console.WriteLine("1/6  Painting slides for four fictional hospitals (all data are synthetic)");
        var hospitals = SyntheticConsortium.Write(folder.Data, new SyntheticOptions(), cancellationToken: cancellation);

        Console.WriteLine("2/6  Extracting feature bags from the slides at each hospital, with the built-in encoder");
        await Task.WhenAll(hospitals.Select(hospital => Task.Run(() => DemoHospital.Extract(hospital, cancellation), cancellation)));

        Console.WriteLine("3/6  Starting a coordinator and four sites, each in its own process; sites connect to the "
            + "coordinator by mutual TLS");
        var protocol = folder.ReadProtocol();
        await using var federation = await DemoFederation.StartAsync(folder, protocol, cancellation);

        Console.WriteLine("4/6  Proposing the study; each hospital adds its cohort, checks the study, and approves it");
        Console.WriteLine("     (Birch's table uses Windows-1252, semicolons, decimal commas, and its own columns and codes; its "
            + "map.yaml translates them)");
        await federation.ProposeAsync(Purpose, People, cancellation);
        foreach (var hospital in hospitals)
            await federation.ApproveAsync(new SiteId(hospital.Id), hospital.Folder, People, "nobody's data steward", cancellation);

        Console.WriteLine("5/6  Training the federated model");
        await federation.FollowAsync(cancellation);

        Console.WriteLine("6/6  Verifying the ledger and each hospital's egress log");
        await federation.EndAsync(cancellation);
        Prove(folder, federation.CheckEgress());
        var shown = hospitals[^1].Id;
        var cases = await DemoCases.WriteAsync(folder, new SiteId(shown), cancellation);
        Directory.Delete(folder.Hosts, recursive: true);
        PrintSummary(folder, shown, hospitals[0].Id, DemoHospital.PageOf(hospitals[0]), cases);
        return 0;
    }

    /// <summary>Reports the result of verifying ledger and egress logs.</summary>
    /// <exception cref="LamellaException">An egress log does not match the ledger.</exception>
    private static void Prove(DemoFolder folder, IReadOnlyDictionary<SiteId, EgressAuditResult> egress)
    {
        using var ledger = LedgerSource.Open(Path.Combine(folder.FullName, StudyDownload.Ledger));
        var verdict = LedgerAudit.Run(ledger);
        if (verdict.Flaw is { } flaw)
            throw flaw;
        Console.WriteLine($"     ledger: {verdict.Entries:N0} valid entries, "
            + $"{verdict.Sites.Sum(s => s.Value.Statements):N0} of them signed by sites");
        foreach (var (site, found) in egress)
        {
            if (found.Mismatches.Count > 0)
                throw new LamellaException(ErrorCodes.EgressMismatch, $"{site}: {found.Mismatches[0]}", "This is a bug. Please report it "
                    + $"and attach {folder.FullName}.");
            Console.WriteLine($"     {site}: all {found.Lines:N0} lines of its egress log match the ledger: "
                    + $"{found.Statements:N0} statements, {found.UpdateBytes:N0} bytes of updates");
        }
    }

    /// <summary>Prints what to open first, the commands to continue with real data, and at last the answer.</summary>
    private static void PrintSummary(DemoFolder folder, string shown, string hospital, string slidePage, string cases)
    {
        var (results, data) = (ShellWord.Quote(folder.FullName), ShellWord.Quote(folder.Data));
        Console.WriteLine();
        Console.WriteLine($"Open first: {cases}");
        Console.WriteLine("  What each model looks at on the same slide. One hospital's own model is right for a wrong reason: see which.");
        Console.WriteLine("  Refute it: draw a region in QuPath, export it as GeoJSON into a folder, and add --without FOLDER to this:");
        Console.WriteLine($"  ./lamella explain {results} --data {data} --site {shown} --out cases");
        Console.WriteLine($"Then the report: {Path.Combine(folder.FullName, ReportWriter.FileName)}");
        Console.WriteLine($"Name the tissue that decides: ./lamella review-tiles make {results} --data {data} --site "
            + $"{hospital} --out tiles");
        Console.WriteLine();
        Console.WriteLine("To use your own slides and table:");
        Console.WriteLine("  ./lamella slides scan SLIDES                                             check every slide; writes nothing");
        Console.WriteLine(
            "  ./lamella slides extract SLIDES --out DATA/SITE/store --table table.csv  extract feature bags, at each hospital");
        Console.WriteLine(
            "  ./lamella study new --table table.csv --bags DATA/SITE/store --out study.yaml  draft a protocol from your table");
        Console.WriteLine("  ./lamella study check study.yaml --data DATA                             list all errors");
        Console.WriteLine(
            "  ./lamella simulate study.yaml --data DATA --out RESULTS                  train, compare and report on one machine");
        Console.WriteLine("  ./lamella coordinator init --help; ./lamella site join --help            run a real federation, with a site "
            + "at each hospital");
        Console.WriteLine();
        Console.WriteLine($"Model with its passport: {Path.Combine(folder.FullName, StudyDownload.Passport)}");
        Console.WriteLine(
            $"Ledger: {Path.Combine(folder.FullName, StudyDownload.Ledger)}; egress logs: {folder.Egress}; dossiers: {folder.Dossiers}");
        Console.WriteLine($"Slides: {slidePage} (each hospital has such a page)");
        Console.WriteLine();
        Console.WriteLine("Four fictional hospitals trained a federated model. They exchanged only weights, counts, sums "
            + "and test results.");
        Console.WriteLine();
        ResultText.Write(Console.Out, folder.ReadProtocol(),
            ResultsFile.ReadComparisons(Path.Combine(folder.FullName, ResultsFile.ComparisonsName)));
    }
}
