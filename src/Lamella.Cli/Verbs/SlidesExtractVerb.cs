using System.Text.Json.Serialization;

namespace Lamella.Cli;

/// <summary>
/// <c>slides extract DIR --out STORE</c>: extracts a feature bag from every usable slide; repeating the command resumes it.
/// </summary>
internal static class SlidesExtractVerb
{
    public static Command Create()
    {
        var arguments = new SlideArguments();
        var output = new Option<string>("--out")
        {
            Description = "Folder for bags, thumbnails and catalogue: new, empty, or a store with the same contract.",
            Required = true
        };
        var workers = new Option<int?>("--workers")
        {
            Description = "Number of processes that share the slides, here or on the cluster. Default: 1, or one for each GPU here.",
        };
        var cluster = new Option<string?>("--cluster")
        {
            Description = "File with the settings of the hospital's cluster, like a site's site.json. The workers then run there.",
        };
        var policy = new PolicyOption();
        policy.Description += " With a site's folder, slides of patients who have withdrawn consent there are not encoded.";
        var reuse = new Option<string?>("--reuse")
        {
            Description = "Another store with the same encoder and size of tiles. The tiles that it has are not encoded again.",
        };
        var scratch = new Option<string?>("--scratch")
        {
            Description = "Folder for the slides of an archive while they are extracted. Default: the folder that contains the store.",
        };
        arguments.Folder.Description += " Or an archive that --policy names: archive:NAME, or its DICOMweb address.";
        var json = new Option<bool>("--json") { Description = "Print the result as JSON." };
        var command = arguments.AddTo(new Command("extract",
            "Cut every usable slide into tiles, and compute their features. Slides that are done are skipped."));
        command.Add(output);
        command.Add(workers);
        command.Add(cluster);
        command.Add(policy);
        command.Add(scratch);
        command.Add(json);
        command.Add(reuse);
        command.SetAction(async (parsed, cancellation) =>
        {
            var (folder, archives) = (parsed.GetRequiredValue(output), policy.Read(parsed));
            var nodes = ReadCluster(parsed.GetValue(cluster));
            var job = arguments.AddDevice(arguments.ReadForProcessor(parsed, folder, archives), parsed, nodes);
            if (job.Archive is not null)
                job = job with { Scratch = FetchFolder.For(folder, parsed.GetValue(scratch)) };
            if (parsed.GetValue(reuse) is { } other)
                job = job with { ReusedStores = [RequireReusable(other, job)] };
            var jobs = ConfinedWorker.CreateJobs(parsed.GetValue(arguments.Unconfined));
            if (job.Archive is null)
            {
                var linker = new SlideExtraction(jobs, 1, cluster: null, TimeProvider.System) { Policy = archives };
                var links = await linker.LinkAsync(job, sheets: null, cancellation);
                ShowInventory(links.Inventory, parsed.GetValue(json) ? Console.Error : Console.Out);
            }

            ExtractionTrial? trial = null;
            var report = await JobProgressBar.ShowAsync("slides", progress => new SlideExtraction(
                jobs, parsed.GetValue(workers), nodes, TimeProvider.System)
            {
                OnProgress = progress,
                Policy = archives,
                OnTrial = found =>
                {
                    trial = found;
                    Console.Error.WriteLine(found.Describe());
                },
                OnWorkerFailed = fault => Console.Error.WriteLine($"A worker has ended early. {fault.Code}: {fault.Fault}"),
            }.ExtractAsync(job, cancellation));
            using var store = SlideStore.OpenForReading(folder);
            var slides = store.Catalogue.Slides();
            foreach (var warning in new EncoderRegistry().ListWarnings(store.ReadContract()))
                Console.Error.WriteLine(warning);
            if (EarlierTissueRule.IsIn(store.ReadContract().ToFeatureContract(dimension: 1)))
                Console.Error.WriteLine(EarlierTissueRule.Advice);
            if (!parsed.GetValue(json) && job.Contract is null && store.ReadContract().Encoder == BuiltInEncoder.Id)
                Console.WriteLine($"{StudyExtraction.BuiltInLimit} For another, extract into a new store with --contract FILE.");
            if (parsed.GetValue(json))
                VerbJson.Write(new Output(report.Summary, store.Folder, report.ContractSha256, slides, trial));
            else
                PrintReport(report, [.. slides.Select(WithoutIdentifiers)], store);
            return report.Summary.Unreachable > 0 ? SlideExitCode.TryAgain : 0;
        });
        return command;
    }

    /// <summary>A slide that two patients could own is encoded all the same, and can get its patient later.</summary>
    /// <exception cref="LamellaException">The guessed ids seem not to be people.</exception>
    private static void ShowInventory(Inventory inventory, TextWriter output)
    {
        ExtractionInventory.RequirePeople(inventory);
        InventoryWriter.Write(inventory.WithoutStops(), file: null, hasMap: false, output);
    }

    /// <summary>Gets the full path of a store to reuse, and says why if none of its features fit.</summary>
    /// <exception cref="LamellaException">The folder is not a store.</exception>
    private static string RequireReusable(string folder, SlidesJob job)
    {
        using var store = SlideStore.OpenForReading(folder);
        var found = store.ReadContract().ToStudy(dimension: 0);
        var wanted = (job.ContractFile is { } file ? ExtractionContract.Read(file) : ExtractionContract.Usual).ToStudy(dimension: 0);
        if (!found.EncodesLike(wanted))
        {
            var reason = wanted.NormaliseTo is null
                ? ContractDifference.Describe(found.ToFeatureContract(), wanted.ToFeatureContract())
                : "Normalised stains depend on the choice of tiles.";
            Console.Error.WriteLine($"Warning: the bags in '{folder}' cannot be reused. {reason}");
        }
        else if (StoreArithmetic.IsEightBits(folder) != StoreArithmetic.ChooseEightBits(job))
        {
            Console.Error.WriteLine($"Warning: the bags in '{folder}' cannot be reused, because only one of the two stores is in 8 bits.");
        }

        return Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
    }

    /// <exception cref="LamellaException">The file has no settings of a cluster.</exception>
    private static ClusterSettings? ReadCluster(string? file) => file is null ? null : SiteSettings.Read(file).Cluster
        ?? throw new LamellaException(ErrorCodes.UsageWrong, $"'{file}' does not exist or has no key 'cluster'.",
            "Write the settings of the cluster there; docs/guides/administrator/cluster.md has examples.");

    /// <summary>Names a slide of an archive by its pseudonym, because the output of a long command often goes to a log.</summary>
    private static SlideRecord WithoutIdentifiers(SlideRecord slide) => !ArchivedSlide.IsArchived(slide.File) ? slide
        : slide with { File = slide.Slide, Findings = [.. slide.Findings.Select(finding => finding with { UsedFile = null })] };

    private static void PrintReport(SlidesExtracted report, IReadOnlyList<SlideRecord> slides, SlideStore store)
    {
        var summary = report.Summary;
        foreach (var slide in slides.Where(slide => slide.Verdict == SlideVerdict.Refused))
            SlideVerdictWriter.WriteSlide(slide.File, slide.Verdict, slide.Findings);
        SlideVerdictWriter.WriteFindings(Console.Out, slides.Select(slide => (slide.File, slide.Findings)));
        SlideVerdictWriter.WriteSkipped(summary.OtherFiles, summary.UnreadableFolders, summary.UnusedOverrides, summary.UnusedRegions);
        Console.WriteLine(
            $"Bags created: {summary.Made}, kept: {summary.Kept}; slides refused: {summary.Refused}; {summary.Tiles:N0} tiles in "
                + $"{DurationText.Format(summary.Elapsed)}.");
        if (report.Pace is { } pace)
            Console.WriteLine($"They were encoded {pace.Describe()}.");
        if (summary is { Made: > 0, Tiles: 0 })
            Console.WriteLine("No tile had to be encoded, because another store had them all.");
        if (slides.Where(slide => slide.TilesLeftOut > 0).ToList() is { Count: > 0 } drawn)
        {
            var (taken, left) = (drawn.Sum(slide => (long)slide.TilesInBag), drawn.Sum(slide => (long)slide.TilesLeftOut));
            var sampling = store.ReadContract().Sampling == TileSampling.Random ? "drawn at random" : "spread over the tissue";
            Console.WriteLine($"Slides with more tiles than the contract allows: {drawn.Count:N0}. Their bags contain "
                + $"{SlideVerdictWriter.Tiles(taken, taken + left)}, {sampling}.");
        }

        if (BadTiles.Sum(slides.Select(slide => slide.Measures.BadTiles)) is { Count: > 0 } bad)
            Console.WriteLine($"Bad tiles: {bad}. Left out of the bags: {bad.LeftOut:N0}.");
        SlideVerdictWriter.WritePatients(
            report.Owners is { } table ? new SlideOwners(table.Patients, table.PatientColumn, table.SlideColumn) : null,
            slides.Where(slide => slide.BagSha256.Length > 0).Select(slide => slide.Patient), "a feature bag");
        if (summary.Gone > 0)
            Console.WriteLine($"Slides in the catalogue that were moved or deleted: {summary.Gone:N0}. Their bags are kept. To remove a "
                + "slide from the store, exclude it with --overrides before you delete its file.");
        if (summary.Unreachable > 0)
            Console.WriteLine($"Slides that are unreachable or not readable by this user: {summary.Unreachable:N0}. Correct this, "
                + "then repeat the command.");
        if (slides.Any(slide => slide.File == slide.Slide && slide.Verdict == SlideVerdict.Refused))
            Console.WriteLine($"To see the identifiers: ./lamella slides report {ShellWord.Quote(store.Folder)} --with-names");
        Console.WriteLine($"Every row and file is listed in {store.InventoryFile}");
        Console.WriteLine($"Store: {store.Folder}. To view it: ./lamella slides report {ShellWord.Quote(store.Folder)}");
    }

    /// <summary>What <c>--json</c> prints.</summary>
    private sealed record Output(ExtractionCounts Summary, string Store, string ContractSha256, IReadOnlyList<SlideRecord> Slides,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ExtractionTrial? Trial);
}
