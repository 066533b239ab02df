namespace Lamella.Cli;

/// <summary>Extracts a pilot's slides, and decides with which encoder, and how many tiles of each.</summary>
internal sealed class PilotExtraction(PilotRequest request, PilotFolder folder, PilotTerminal terminal, ConfinedJobs workers)
{
    public const string GoingOn = "To go on with all tiles, add to the command: --budget overnight";

    private static readonly TimeSpan LongTime = TimeSpan.FromHours(1);

    private readonly EncoderRegistry registry = new();

    /// <summary>The contract of the next store; null if a store or an option has it.</summary>
    private ExtractionContract? contract;

    private bool isPlanned;

    /// <summary>Gets whether a person has yet to choose the encoder.</summary>
    private bool IsOpen => request.Draft.Encoder.Length == 0 && request.Slides.Contract is null && IsNew;

    private bool IsNew => !SlideStoreFolder.IsStore(folder.FullStore) && !SlideStoreFolder.IsStore(folder.FirstLookStore);

    /// <summary>Decides which store the study reads. A first look makes no sense once all tiles are being encoded.</summary>
    /// <exception cref="LamellaException">The options contradict each other.</exception>
    public void ChooseStore()
    {
        if (request.Slides.Contract is not null && (request.Draft.Encoder.Length > 0 || request.Budget is not null))
        {
            throw new LamellaException(ErrorCodes.UsageWrong, "A contract names its own encoder and tiles.",
                "Leave out --contract, or --encoder and --budget.");
        }

        if (request.Budget is null)
            return;

        var hasAll = SlideStoreFolder.IsStore(folder.FullStore);
        folder.Update(entry => entry with { IsFirstLook = request.Budget == TileBudget.Quick && !hasAll });
        if (hasAll && ReadStored(folder.FullStore)!.MaxTiles != request.Budget.MaxTiles)
            terminal.Say($"The features in {folder.FullStore} keep their tiles. Another --budget needs another --out.");
    }

    /// <summary>Gives a job its store and its contract, as far as the options say.</summary>
    /// <exception cref="LamellaException">The encoder is unknown or invalid, or is not that of the pilot's store.</exception>
    public async Task<SlidesJob> PlanAsync(SlidesJob job, CancellationToken cancellation)
    {
        if (!isPlanned && request.Slides.Contract is null)
            await ChooseContractAsync(cancellation);
        isPlanned = true;
        return Complete(job);
    }

    /// <summary>Describes a job's extraction as a protocol does.</summary>
    public StudyExtraction Describe(SlidesJob job)
    {
        var used = ReadContract(job);
        if (used.Encoder == BuiltInEncoder.Id)
            return used.ToStudy(StudyExtraction.BuiltInDimension);
        return StoreExtraction.AddEncoder(used.ToStudy(registry.Find(used.Encoder).Dimension), registry);
    }

    /// <summary>Asks what is open, tries a few slides, and says how long all will take.</summary>
    /// <exception cref="LamellaException">A script names no encoder, or the encoder does not run.</exception>
    public async Task<SlidesJob> SettleAsync(SlidesJob job, CancellationToken cancellation)
    {
        if (IsOpen && !terminal.CanAsk)
        {
            throw new LamellaException(ErrorCodes.UsageWrong, "A pilot on slides needs an encoder, which decides its result.",
                $"For one that was trained on pathology and needs no account, add: --encoder {EncoderCatalogue.WithoutAccount.Name}\n"
                + $"For only colour and texture, without a download, add: --encoder {StudyExtraction.BuiltInName}");
        }

        if (IsOpen)
        {
            var question = new EncoderQuestion(request, terminal, await TryAsync(job, cancellation));
            Begin(await question.AskAsync(cancellation));
        }

        var trial = await TryAsync(job, cancellation);
        if (trial?.Time > LongTime && await WantsFirstLookAsync(trial))
        {
            folder.Update(entry => entry with { IsFirstLook = true });
            Use(contract!.WithBudget(TileBudget.Quick));
            trial = await TryAsync(job, cancellation);
        }

        job = request.AddDevice(Complete(job));
        Show(job);
        if (trial is { Tiles: > 0 })
            terminal.Say($"{trial.Describe()} Training and heatmaps usually take a few minutes more.");
        var isSameArithmetic = StoreArithmetic.IsEightBits(folder.FirstLookStore) == StoreArithmetic.ChooseEightBits(job);
        if (job.ReusedStores is not null && isSameArithmetic && !SlideStoreFolder.IsStore(folder.Store))
            terminal.Say("The first look's tiles are copied, and not encoded again, which shortens that time.");
        return job;
    }

    /// <returns>The files, with what the extraction has made of each.</returns>
    /// <exception cref="LamellaException">A slide cannot be reached, or too few are usable.</exception>
    public async Task<LinkedFiles> ExtractAsync(LinkedFiles files, CancellationToken cancellation)
    {
        var job = files.Extraction!;
        InheritCorrections();
        var report = await JobProgressBar.ShowAsync("slides", progress =>
            new SlideExtraction(workers, count: null, cluster: null, TimeProvider.System) { OnProgress = progress, SkipsTrial = true }
                .ExtractAsync(job, cancellation));

        using var store = SlideStore.OpenForReading(folder.Store);
        var stored = store.Catalogue.Slides();
        SlideVerdictWriter.WriteFindings(terminal.Output, stored.Select(slide => (Path.GetFileName(slide.File), slide.Findings)));
        var summary = report.Summary;
        terminal.Say($"Slides encoded: {summary.Made:N0}; kept from earlier: {summary.Kept:N0}; refused: {summary.Refused:N0}.");
        var earlier = stored.Count(slide => slide is { IsForStudies: true, IsArchived: false } && !Path.Exists(slide.File));
        if (earlier > 0)
            terminal.Say($"The study keeps {Readable.Counted(earlier, "slide")} of earlier batches, whose files are gone.");
        if (summary.Unreachable > 0)
        {
            throw new LamellaException(ErrorCodes.SlideUnreachable, $"{Readable.Counted(summary.Unreachable, "slide")} could not be read.",
                "Correct what is listed above, then repeat the command. The other slides are kept.");
        }

        var completed = StoredFiles.Complete(files.Inventory.Files, job.Slides, stored);
        PilotPatients.RequirePatients(completed.Where(file => file.IsUsedSlide).DistinctBy(file => file.Patient).Count(), "a usable slide");
        return files with { Inventory = files.Inventory with { Files = completed } };
    }

    private static ExtractionContract? ReadStored(string store) =>
        SlideStoreFolder.IsStore(store) ? ExtractionContract.Read(Path.Combine(store, SlideStoreFolder.ContractName)) : null;

    private static ExtractionContract ReadContract(SlidesJob job) =>
        job.ContractFile is { } file ? ExtractionContract.Read(file) : ExtractionContract.Usual;

    /// <summary>A new store begins with what was corrected on the project's slides.</summary>
    private void InheritCorrections()
    {
        var stores = folder.Project.List().Select(study => study.Store).Prepend(folder.FirstLookStore);
        if (!SlideStoreFolder.IsStore(folder.Store) && stores.FirstOrDefault(SlideStore.HasCatalogue) is { } corrected)
            new StoredCorrections(corrected).PassOn(folder.Store);
    }

    private async Task ChooseContractAsync(CancellationToken cancellation)
    {
        var isNamed = request.Draft.Encoder.Length > 0;
        var named = isNamed ? await new PilotEncoder(request, terminal).FindAsync(request.Draft.Encoder, cancellation) : null;
        var stored = ReadStored(folder.Store) ?? ReadStored(folder.FirstLookStore);
        if (stored is null)
        {
            Begin(named);
            return;
        }

        if (isNamed && stored.Encoder != (named?.Sha256 ?? BuiltInEncoder.Id))
        {
            throw new LamellaException(ErrorCodes.ContractMismatch, $"The pilot in '{folder.FullName}' has features of another encoder.",
                $"Give this one a folder of its own: --out {ShellWord.Quote(folder.FullName + "-2")}");
        }

        // After a first look, everything but the number of tiles stays, so that its features can be used.
        if (!SlideStoreFolder.IsStore(folder.Store))
            Use(stored.WithBudget(request.Budget ?? TileBudget.Default));
    }

    /// <param name="encoder">Null for the built-in one.</param>
    private void Begin(RegisteredEncoder? encoder)
    {
        var budget = folder.Read().IsFirstLook ? TileBudget.Quick : request.Budget ?? TileBudget.Default;
        var usual = EncoderSetup.CreateUsual(encoder).WithBudget(budget);
        if (encoder is null)
        {
            Use(usual);
            return;
        }

        Use(ContractEncoder.AddReference(usual with { Precision = encoder.FastestPrecision }, registry.Folder));
    }

    private void Use(ExtractionContract next)
    {
        contract = next;
        contract.Write(folder.Contract);
    }

    private SlidesJob Complete(SlidesJob job)
    {
        var reuses = !folder.Read().IsFirstLook && SlideStoreFolder.IsStore(folder.FirstLookStore);
        return job with
        {
            Store = folder.Store,
            Contract = contract is null ? request.Slides.Contract : folder.Contract,
            ReusedStores = reuses ? [folder.FirstLookStore] : null,
        };
    }

    /// <returns>Null if a slide ends the trial.</returns>
    private async Task<ExtractionTrial?> TryAsync(SlidesJob job, CancellationToken cancellation)
    {
        try
        {
            var tried = request.AddDevice(Complete(job));
            return await new SlideExtraction(workers, 1, cluster: null, TimeProvider.System).TryAsync(tried, cancellation);
        }
        catch (LamellaException fault) when (SlideExtraction.MayBeOfOneSlide(fault))
        {
            terminal.Say($"The time is unknown, because a slide could not be read. {fault.Fault}");
            return null;
        }
        catch (LamellaException fault) when (fault.Remedy == ExtractionTrial.Remedy)
        {
            // The researcher is the person at this terminal.
            var encoder = registry.Find(ReadContract(Complete(job)).Encoder).Name;
            var budget = request.Budget is { } chosen ? $" --budget {chosen.Name}" : "";
            var command = $"{CommandName.Current} encoder contract {encoder} --precision float32{budget} --out float32.json";
            throw new LamellaException(fault.Code, fault.Fault,
                $"Write a contract in float32: {command}\n"
                + "Then repeat the pilot with --contract float32.json, and without --encoder and --budget.", fault);
        }
    }

    private async Task<bool> WantsFirstLookAsync(ExtractionTrial trial)
    {
        if (contract is null || request.Budget is not null || !IsNew || folder.Read().IsFirstLook)
            return false;

        var offer = $"Encoding will take about {DurationText.Format(trial.Time)}. A first look reads {TileBudget.Quick.MaxTiles} tiles of "
            + "each slide, and may miss small lesions. Going on from it encodes no tile twice.";
        if (terminal.CanAsk)
            return await terminal.ChooseAsync($"{offer} Begin with it?", "--budget quick", ["yes", "no"], usual: "yes") == "yes";

        terminal.Say($"{offer} To begin with it, add: --budget quick");
        return false;
    }

    private void Show(SlidesJob job)
    {
        var extraction = Describe(job);
        if (extraction.IsBuiltIn)
        {
            terminal.Say($"{StudyExtraction.BuiltInLimit} For one that was trained on pathology, add: --encoder "
                + $"{EncoderCatalogue.WithoutAccount.Name}");
            return;
        }

        terminal.Say($"Encoder: {extraction.DescribeEncoding()}.");
        foreach (var warning in registry.ListWarnings(ReadContract(job)))
            terminal.Say(warning);
    }
}
