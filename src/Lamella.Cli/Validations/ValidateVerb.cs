namespace Lamella.Cli;

/// <summary><c>validate MODEL --slides DIR --table FILE</c>: tests a finished model on another cohort, on this computer.</summary>
internal sealed class ValidateVerb
{
    private readonly Command command = new("validate", "Test a pilot's model, or a passport, on another cohort with outcomes.");

    private readonly Argument<string> model = new("model")
    {
        Description = "Folder of a pilot, of a study's results, or of a passport. The folder of an earlier validation repeats it.",
    };

    private readonly Option<string?> bags = new("--bags")
    {
        Description = "Folder of features of TRIDENT, STAMP or CLAM. With it, --slides names their slides, for heatmaps.",
    };

    private readonly Option<string?> output = new("--out")
    {
        Description = "Folder for the results, which names the cohort. Default: one in the pilot's 'cohorts', or else 'validation'.",
    };

    private readonly Option<string?> equalIds = new("--equal-ids")
    {
        Description = "Whether patients with the ids of the training patients are the same people, who are left out, or other ones.",
    };

    private readonly Option<bool?> adjust = new("--adjust")
    {
        Description = $"Adjust the risks of a model for two classes to this cohort, which needs {RiskAdjustment.MinPatients} patients, and "
            + $"{RiskAdjustment.MinOfClass} of each class. With 'false', the adjustment is removed.",
    };

    private readonly ConfirmOption confirmed = new();
    private readonly Option<bool> unconfined = ConfinedWorker.CreateOption();
    private readonly NewPatientOptions patients;
    private readonly TextReader? person;

    private ValidateVerb(TextReader? person)
    {
        this.person = person;
        command.Add(model);
        patients = new NewPatientOptions(command);
        equalIds.AcceptOnlyFromAmong(ValidationRequest.Same, ValidationRequest.Other);
        foreach (var option in new Option[] { bags, output, adjust, equalIds, confirmed, unconfined })
            command.Add(option);
        command.SetAction(RunAsync);
    }

    /// <inheritdoc cref="PilotVerb.Create"/>
    public static Command Create(TextReader? person = null) => new ValidateVerb(person).command;

    private static string? FullPath(string? path) => path is null ? null : Path.GetFullPath(path);

    /// <summary>The report only names the option for adjusting. The terminal gives its command, or its result.</summary>
    private static ReportFindings RemoveOffer(ReportFindings findings)
    {
        var offer = $" {CalibrationText.AdjustmentOffer}";
        var warnings = findings.Warnings.Select(warning => warning with { Text = warning.Text.Replace(offer, "") });
        return findings with { Warnings = [.. warnings] };
    }

    private static async Task WriteResultsAsync(ValidationFolder folder, PilotTerminal terminal)
    {
        terminal.Say("");
        ResultText.Write(terminal.Output, ResultsProtocol.Read(folder.Results), RemoveOffer(folder.ReadFindings()));
        if (!File.Exists(Path.Combine(folder.Files, TrainedSlidesFile.Name)))
            terminal.Say("Not checked: whether some of these patients trained the model. Its files do not identify them.");

        if (folder.OfferAdjustment() is { Length: > 0 } offer)
        {
            const string Question = "Adjust the risks to this cohort? The model itself stays as it is.";
            if (terminal.CanAsk && await terminal.ChooseAsync(Question, "--adjust", ["yes", "no"], usual: "no") == "yes")
                folder.Adjust();
            else
                terminal.Say(offer);
        }

        if (folder.ReadAdjustment() is { } adjustment)
        {
            var predict = $"{CommandName.Current} predict {ShellWord.Quote(folder.FullName)} --slides SLIDES --table TABLE --out new";
            terminal.Say($"{adjustment.Describe()}\nFor new patients, with a column of adjusted risks: {predict}");
            terminal.Say($"To remove the adjustment: {folder.Command} --adjust false");
        }
    }

    private static void NameReports(string results, string label, PilotTerminal terminal)
    {
        foreach (var line in SharingNote.ListReports(results, ResultsProtocol.Read(results), label))
            terminal.Say(line);
    }

    private static async Task TestAsync(ValidationFolder folder, PilotFolder? pilot, PilotTerminal terminal, bool isUnconfined,
        CancellationToken cancellation)
    {
        string? lack;
        try
        {
            await new ValidationRun(folder, terminal, isUnconfined, cancellation).RunAsync();
        }
        finally
        {
            // A cohort that is too small for its adjustment has tested the model all the same.
            lack = pilot is null ? null : new PilotStudy(pilot).UpdateReport();
        }

        await WriteResultsAsync(folder, terminal);
        terminal.Say("");
        NameReports(folder.Results, "Report of this cohort", terminal);
        if (lack is not null)
            terminal.Say($"{lack} To add it, repeat the pilot's command: {pilot!.Command}");
        else if (pilot is not null && CohortPredictions.List(pilot.Results).Contains(folder.Name))
            NameReports(pilot.Results, "The pilot's report has it as its external validation", terminal);

        foreach (var hospital in folder.HasHeatmaps ? folder.Hospitals : [])
        {
            var place = hospital == folder.Name ? folder.Heatmaps : Path.Combine(folder.Heatmaps, hospital.Value);
            await folder.Explained.WriteAsync(hospital, place, isUnconfined, cancellation);
            terminal.Say($"Heatmaps: {Path.Combine(place, CasesJob.Page)}");
            if (ModelSummary.DescribeFigures(place) is { } figures)
                terminal.Say(figures);
        }
    }

    private async Task RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var terminal = patients.OpenTerminal(parsed, person, cancellation);
        var named = Path.TrimEndingDirectorySeparator(Path.GetFullPath(parsed.GetRequiredValue(model)));
        var source = ValidationFolder.Find(named)?.Request.Model ?? named;
        if (!Directory.Exists(source))
            throw new LamellaException(ErrorCodes.FileMissing, $"The folder '{source}' does not exist.", "Check the path of the model.");

        var pilot = PilotProject.FindStudy(source);
        using var reservation = pilot is null ? null : await pilot.Project.ReserveAsync(terminal.Output, cancellation);
        RequireFitting(parsed, source);
        var isRepeated = named != source && patients.Read(parsed).Table is null;
        var chooser = isRepeated ? null : new CohortChooser(ReadRequest(source, parsed), parsed.GetValue(unconfined), cancellation);
        var given = FullPath(parsed.GetValue(output)) is { } path ? Path.TrimEndingDirectorySeparator(path) : null;
        var place = chooser is null ? named : await chooser.FindFolderAsync(given);
        if (chooser is not null && given is not null && place != given)
            terminal.Say($"The project has this cohort already, in {place}.");
        ValidationFolder.RequireFree(place);
        if (pilot is null)
            DurableFile.CreateFolder(place);
        using var own = pilot is null ? await FolderLock.TakeAsync(place, terminal.Output, cancellation) : null;

        // The command that had the folder before may have given it to another cohort.
        if (chooser is not null && pilot is null)
            place = await chooser.FindFolderAsync(given);
        var folder = chooser is null ? Repeat(named, parsed) : await chooser.OpenAsync(place, isNamed: given is not null);
        if (parsed.GetValue(adjust) is false)
            terminal.Say($"The risks for the cohort '{folder.Name}' are no longer adjusted.");
        await TestAsync(folder, pilot, terminal, parsed.GetValue(unconfined), cancellation);
    }

    /// <exception cref="LamellaException">The model is invalid, or an option does not fit it.</exception>
    private void RequireFitting(ParseResult parsed, string source)
    {
        var tested = PassportFolder.Open(ResultsPassport.Find(source)).ReadProtocol();
        if (parsed.GetValue(adjust) is true)
            RiskAdjustment.RequireTwoClasses(tested.Task);
    }

    /// <summary>Opens an earlier validation with its own slides and table.</summary>
    private ValidationFolder Repeat(string place, ParseResult parsed)
    {
        var earlier = ValidationFolder.Find(place)!.Request;
        var files = earlier.Files is not { } same ? null : patients.Read(parsed) with
        {
            Slides = same.Slides,
            Table = same.Table,
            Contract = same.Contract,
        };
        return ValidationFolder.Open(place, AddAnswers(earlier with { Files = files }, parsed), isSameCohort: true);
    }

    /// <exception cref="LamellaException">The table is missing.</exception>
    private ValidationRequest ReadRequest(string source, ParseResult parsed)
    {
        var files = patients.Read(parsed);
        if (FullPath(files.Table) is not { } table)
            throw new LamellaException(ErrorCodes.UsageWrong, "A validation needs the patients' outcomes.", "Add: --table FILE");
        if (!File.Exists(table))
            throw new LamellaException(ErrorCodes.FileMissing, $"The table '{files.Table}' does not exist.", "Correct --table.");

        var features = parsed.GetValue(bags);
        var inFull = files with { Table = table, Slides = FullPath(features ?? files.Slides), Contract = FullPath(files.Contract) };
        var request = new ValidationRequest(source, new SiteId(DraftSites.IdOf(Path.GetFileNameWithoutExtension(table))), inFull)
        {
            SlidesOfFeatures = features is null ? null : TilePlacer.RequireFolder(files.Slides),
        };
        return AddAnswers(request, parsed);
    }

    private ValidationRequest AddAnswers(ValidationRequest request, ParseResult parsed) => request with
    {
        Matches = [.. patients.ReadMatches(parsed)],
        AreEqualIdsSame = parsed.GetValue(equalIds) is { } answer ? answer == ValidationRequest.Same : null,
        Confirmed = confirmed.Read(parsed, request.Model),
        Adjusts = parsed.GetValue(adjust),
    };
}
