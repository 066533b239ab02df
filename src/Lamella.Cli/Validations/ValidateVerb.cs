namespace Lamella.Cli;

/// <summary><c>validate MODEL --slides DIR --table FILE</c>: tests a finished model on another cohort, on this computer.</summary>
internal sealed class ValidateVerb
{
    /// <summary>The answers to whether equal ids are the same people.</summary>
    public const string Same = "same", Other = "other";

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
        Description = "Whether patients with the ids of the pilot's are the same people, who are left out, or other ones.",
    };

    private readonly Option<bool> adjust = new("--adjust")
    {
        Description = $"Adjust the risks of a model for two classes to this cohort, which needs {RiskAdjustment.MinPatients} patients.",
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
        equalIds.AcceptOnlyFromAmong(Same, Other);
        foreach (var option in new Option[] { bags, output, adjust, equalIds, confirmed, unconfined })
            command.Add(option);
        command.SetAction(RunAsync);
    }

    /// <inheritdoc cref="PilotVerb.Create"/>
    public static Command Create(TextReader? person = null) => new ValidateVerb(person).command;

    /// <summary>Gets the command that tests a pilot's model.</summary>
    public static string Suggest(PilotFolder pilot) =>
        $"{CommandName.Current} validate {ShellWord.Quote(pilot.FullName)} --slides SLIDES --table TABLE";

    private static string? FullPath(string? path) => path is null ? null : Path.GetFullPath(path);

    /// <summary>Names a cohort after its table. Another table of the same name gets a number.</summary>
    private static SiteId NameCohort(string table, PilotFolder? pilot)
    {
        var name = DraftSites.IdOf(Path.GetFileNameWithoutExtension(table));
        var candidates = Enumerable.Range(1, int.MaxValue).Select(number => number == 1 ? name : $"{name}-{number}");
        return new SiteId(candidates.First(IsFree));

        // A table that is gone has been moved, so its cohort is not counted twice.
        bool IsFree(string candidate)
        {
            var earlier = pilot is null ? null : ValidationFolder.Find(Path.Combine(pilot.Cohorts, candidate));
            return earlier is null || (earlier.Request.Files?.Table is { } known && (known == table || !File.Exists(known)));
        }
    }

    /// <summary>The report only names the option for adjusting. The terminal gives its command, or its result.</summary>
    private static ReportFindings RemoveOffer(ReportFindings findings)
    {
        var offer = $" {CalibrationText.AdjustmentOffer}";
        var warnings = findings.Warnings.Select(warning => warning with { Text = warning.Text.Replace(offer, "") });
        return findings with { Warnings = [.. warnings] };
    }

    private static async Task WriteResultsAsync(ValidationFolder folder, ValidationRun run, PilotTerminal terminal)
    {
        terminal.Say("");
        ResultText.Write(terminal.Output, ResultsProtocol.Read(folder.Results), RemoveOffer(folder.ReadFindings()));
        if (!File.Exists(Path.Combine(folder.Files, TrainedSlidesFile.Name)))
            terminal.Say("Not checked: whether some of these patients trained the model. Its files do not identify them.");

        if (folder.ReadAdjustment() is null && folder.OfferAdjustment() is { Length: > 0 } offer)
        {
            const string Question = "Adjust the risks to this cohort? The model itself stays as it is.";
            if (terminal.CanAsk && await terminal.ChooseAsync(Question, "--adjust", ["yes", "no"], usual: "no") == "yes")
                run.Adjust();
            else
                terminal.Say(offer);
        }

        if (folder.ReadAdjustment() is { } adjustment)
        {
            var predict = $"{CommandName.Current} predict {ShellWord.Quote(folder.FullName)} --slides SLIDES --table TABLE --out new";
            terminal.Say($"{adjustment.Describe()}\nFor new patients, with a column of adjusted risks: {predict}");
        }
    }

    private async Task RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var terminal = patients.OpenTerminal(parsed, person, cancellation);
        var folder = OpenFolder(parsed);
        var run = new ValidationRun(folder, terminal, parsed.GetValue(unconfined), cancellation);
        await run.TestAsync();
        var pilot = PilotFolder.Find(folder.Request.Model);
        var isWritten = pilot is not null && ValidationRun.WriteReport(pilot, terminal);
        var isJoined = isWritten && CohortPredictions.List(pilot!.Results).Contains(folder.Name);
        await WriteResultsAsync(folder, run, terminal);

        terminal.Say($"\nReport of this cohort: {Path.Combine(folder.Results, ReportWriter.FileName)}");
        if (isJoined)
            terminal.Say($"The pilot's report has it as its external validation: {Path.Combine(pilot!.Results, ReportWriter.FileName)}");
        foreach (var hospital in folder.HasHeatmaps ? folder.Hospitals : [])
        {
            var place = hospital == folder.Name ? folder.Heatmaps : Path.Combine(folder.Heatmaps, hospital.Value);
            await folder.Explained.WriteAsync(hospital, place, parsed.GetValue(unconfined), cancellation);
            terminal.Say($"Heatmaps: {Path.Combine(place, CasesJob.Page)}");
        }
    }

    /// <exception cref="LamellaException">The model or the table is missing.</exception>
    private ValidationFolder OpenFolder(ParseResult parsed)
    {
        var source = Path.TrimEndingDirectorySeparator(Path.GetFullPath(parsed.GetRequiredValue(model)));
        var files = patients.Read(parsed);
        var earlier = ValidationFolder.Find(source);
        if (earlier is not null && files.Table is null)
        {
            RequireFitting(parsed, earlier.Request.Model);
            var same = earlier.Request.Files;
            var chosen = same is null ? null : same with { Join = files.Join, Include = files.Include, SiteColumn = files.SiteColumn };
            return ValidationFolder.Open(source, AddAnswers(earlier.Request with { Files = chosen }, parsed));
        }

        source = earlier?.Request.Model ?? source;
        if (!Directory.Exists(source))
            throw new LamellaException(ErrorCodes.FileMissing, $"The folder '{source}' does not exist.", "Check the path of the model.");

        RequireFitting(parsed, source);
        var pilot = PilotFolder.Find(source);
        var request = ReadRequest(source, files, pilot, parsed);
        var usual = pilot is null ? "validation" : Path.Combine(pilot.Cohorts, request.Name.Value);
        return ValidationFolder.Open(parsed.GetValue(output) ?? usual, AddAnswers(request, parsed));
    }

    /// <summary>Checks the options that a folder remembers, so that a wrong one does not stop later runs.</summary>
    /// <exception cref="LamellaException">The model is invalid, or an option does not fit it.</exception>
    private void RequireFitting(ParseResult parsed, string source)
    {
        var tested = PassportFolder.Open(ResultsPassport.Find(source)).ReadProtocol();
        if (parsed.GetValue(adjust))
            RiskAdjustment.RequireTwoClasses(tested.Task);
    }

    private ValidationRequest ReadRequest(string source, NewPatientFiles files, PilotFolder? pilot, ParseResult parsed)
    {
        if (FullPath(files.Table) is not { } table)
            throw new LamellaException(ErrorCodes.UsageWrong, "A validation needs the patients' outcomes.", "Add: --table FILE");
        if (!File.Exists(table))
            throw new LamellaException(ErrorCodes.FileMissing, $"The table '{files.Table}' does not exist.", "Correct --table.");

        var features = parsed.GetValue(bags);
        var inFull = files with { Table = table, Slides = FullPath(features ?? files.Slides), Contract = FullPath(files.Contract) };
        var folder = FullPath(parsed.GetValue(output));
        var name = folder is null ? NameCohort(table, pilot) : new SiteId(DraftSites.IdOf(new DirectoryInfo(folder).Name));
        return new ValidationRequest(source, name, inFull)
        {
            SlidesOfFeatures = features is null ? null : TilePlacer.RequireFolder(files.Slides),
        };
    }

    private ValidationRequest AddAnswers(ValidationRequest request, ParseResult parsed) => request with
    {
        Matches = [.. patients.ReadMatches(parsed)],
        AreEqualIdsSame = parsed.GetValue(equalIds) is { } answer ? answer == Same : null,
        Confirmed = confirmed.Read(parsed, request.Model),
        Adjusts = parsed.GetValue(adjust),
    };
}
