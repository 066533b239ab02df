using System.CommandLine;
using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>Types the commands for saved cohorts, naming only outcome and predictors, and reads what they write.</summary>
/// <param name="folder">Receives each command's folder, and the log.</param>
internal sealed class UntidyUser(string folder, CancellationToken cancellation)
{
    private readonly UserTerminal terminal = new(Path.Combine(folder, "commands.txt"), cancellation);

    /// <summary>Runs a whole pilot on features. On slides it takes only the first step, because encoding them takes too long.</summary>
    public async Task<UntidyResult> PilotAsync(SavedCohort cohort, string name)
    {
        var output = Path.Combine(folder, name);
        string[] words = ["pilot", cohort.Folder, cohort.Table, .. NameColumns(cohort), "--out", output, "--yes", "--unconfined"];
        if (cohort.Plan.Kind.HasSlides)
        {
            words = [.. words, "--encoder", StudyExtraction.BuiltInName];
            terminal.Record(await CheckAsync(cohort, output, words, include: []));
            if (FindKind(cohort) is { } kind)
                terminal.Record(await CheckAsync(cohort, output, [.. words, "--include", kind], [kind]));
        }
        else
        {
            await TypeAsync(cohort, words);
        }

        return UntidyResult.OfStudy(terminal.Commands[^1], output);
    }

    /// <param name="pilot">The name of the pilot's folder.</param>
    public async Task<UntidyResult> ValidateAsync(string pilot, SavedCohort cohort, string name)
    {
        // A twin meets the passport, which does not say from which dates its study took the times.
        var needsDates = cohort.Plan is { IsClean: true, Kind.Task: CohortTask.SurvivalDates };
        string[] dates = needsDates ? ["--match", "death=surgery..death,last_contact"] : [];
        var output = Path.Combine(folder, name);
        await TypeAsync(cohort, ["validate", .. NameData(pilot, cohort, output), .. dates]);
        return UntidyResult.OfStudy(terminal.Commands[^1], output);
    }

    /// <inheritdoc cref="ValidateAsync" path="/param"/>
    public async Task<UntidyResult> PredictAsync(string pilot, SavedCohort cohort, string name)
    {
        // Some sound slides are unlike the study's by chance. The user vouches for hers, unless they really differ.
        string[] vouched = cohort.Plan.Has(UntidyWay.BagsOfTwoScales) ? [] : ["--confirm", "unlike-slides"];
        var output = Path.Combine(folder, name);
        await TypeAsync(cohort, ["predict", .. NameData(pilot, cohort, output), .. vouched]);
        return UntidyResult.OfPrediction(terminal.Commands[^1], output);
    }

    private static string[] NameColumns(SavedCohort cohort)
    {
        TableField[] predictors = [TableField.Age, TableField.Size, TableField.Sex];
        return [.. NameOutcome(cohort), "--predictors", .. predictors.Select(cohort.Header.NameOf)];
    }

    private async Task TypeAsync(SavedCohort cohort, string[] words)
    {
        await terminal.TypeAsync(words);
        if (FindKind(cohort) is { } kind)
            await terminal.TypeAsync([.. words, "--include", kind]);
    }

    /// <summary>Finds the answer that the last command has offered about a real mixture of slides; null for none.</summary>
    private string? FindKind(SavedCohort cohort)
    {
        var isMixed = cohort.Plan.HasAny(UntidyWay.SpecimenInName, UntidyWay.SpecimenInColumn, UntidyWay.StainInName,
            UntidyWay.StainInColumn);
        var offered = Regex.Match(terminal.Commands[^1].Output, @"add: --include '?([^'\r\n]+)'?\s+If the data .* --confirm slide-kinds");
        return isMixed && offered.Success ? offered.Groups[1].Value : null;
    }

    private static string[] NameOutcome(SavedCohort cohort)
    {
        var header = cohort.Header;
        if (cohort.Plan.Kind.Task == CohortTask.Binary)
            return ["--outcome", header.NameOf(TableField.Response)];

        var option = cohort.Plan.Has(UntidyWay.EventAsOutcome) ? "--outcome" : "--event";
        var status = header.NameOf(TableField.Status) + (cohort.Plan.Has(UntidyWay.StatedEvent) ? "=0" : "");
        if (cohort.Plan.Kind.Task == CohortTask.SurvivalNumbers)
            return ["--time", header.NameOf(TableField.Time), option, status];

        string[] ends = [header.NameOf(TableField.Death), header.NameOf(TableField.Contact)];
        return ["--start", header.NameOf(TableField.Surgery), "--time", .. ends, option, status];
    }

    private static StudyDraftRequest ReadRequest(SavedCohort cohort)
    {
        var command = new Command("pilot");
        var options = new TableOptions(command);
        return options.Read(command.Parse(NameColumns(cohort))) with { Tables = [cohort.Table], Encoder = StudyExtraction.BuiltInName };
    }

    private string[] NameData(string pilot, SavedCohort cohort, string output)
    {
        // A twin takes the passport only to save time, because a pilot would write its whole report again.
        var usesPassport = cohort.Plan.Has(UntidyWay.Passport) || cohort.Plan.IsClean;
        var model = usesPassport ? CopyPassport(pilot) : Path.Combine(folder, pilot);
        return [model, "--slides", cohort.Folder, "--table", cohort.Table, "--out", output, "--yes", "--unconfined"];
    }

    /// <summary>A colleague gets the passport without the pilot's map beside it.</summary>
    private string CopyPassport(string pilot)
    {
        var copy = Directory.CreateDirectory(Path.Combine(folder, $"from-{pilot}", "passport")).FullName;
        foreach (var file in Directory.GetFiles(Path.Combine(folder, pilot, "results", "passport")))
            File.Copy(file, Path.Combine(copy, Path.GetFileName(file)), overwrite: true);
        return copy;
    }

    /// <summary>Takes a pilot's first step, and ends as its command would.</summary>
    private async Task<TypedCommand> CheckAsync(SavedCohort cohort, string output, string[] words, string[] include)
    {
        var line = string.Join(' ', words.Select(ShellWord.Quote));
        var pilot = PilotProject.Open(output);
        using var reservation = pilot.Project.TryReserve();
        using var printed = new StringWriter();
        var slides = new SlidesJob { Slides = cohort.Folder, Store = pilot.Store, Encoders = pilot.PathOf("encoders") };
        var draft = ReadRequest(cohort) with { Include = include };
        var request = new PilotRequest(draft, slides, AddDevice: job => job, Licence: null, IsUnconfined: true);
        try
        {
            await new PilotRun(request, pilot, new PilotTerminal(input: null, printed, cancellation)).CheckAsync(cancellation);
            return new TypedCommand(line, Exit: 0, $"{printed}");
        }
        catch (LamellaException fault)
        {
            return new TypedCommand(line, Exit: 1, $"{printed}{fault.Code} {fault.Fault}\n{fault.Remedy}\n");
        }
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            return new TypedCommand(line, Exit: 3, $"{printed}{fault}\n");
        }
    }
}
