namespace Lamella.Cli;

/// <summary><c>pilot SLIDES TABLE</c>: takes one researcher from her folder and sheet to the answer.</summary>
/// <remarks>
/// It needs no site, whose signatures and noise would protect data that she can read anyway. A random path is the key to its pages.
/// A cookie would go to every port of the computer, and other users can read a browser's command line.
/// </remarks>
internal sealed class PilotVerb
{
    private readonly Command command = new("pilot", "Train and test models on your own slides and table, and see the results.");
    private readonly Argument<string> table = new("table") { Description = "The patients' table: CSV, or an Excel workbook." };

    private readonly Option<string> output = new("--out")
    {
        Description = "Folder for protocol, features and results. Repeat the command to resume, or to take in new slides.",
        DefaultValueFactory = _ => "pilot",
    };

    private readonly Option<string[]> predictors = new("--predictors")
    {
        Description = $"Columns that predict beside the slides, or '{PilotInterview.None}'. Default: all that seem known at diagnosis.",
        AllowMultipleArgumentsPerToken = true,
    };

    private readonly Option<string?> encoder = new("--encoder")
    {
        Description = "A foundation model's weights, or its name in 'encoder list'. Default: the built-in encoder. With a folder of "
            + "features: the name of their encoder.",
    };

    private readonly Option<string?> licence = new("--license") { Description = "The licence of those weights, in one line." };
    private readonly Option<bool> yes = new("--yes") { Description = "Ask nothing, and accept the guesses." };
    private readonly Option<bool> force = new("--force") { Description = "Draft the protocol and its map again, without your edits." };

    private readonly Option<bool?> open = new("--open")
    {
        Description = "Serve the pages to a browser until Ctrl-C. With 'false' they are written as files. Default: true in a terminal.",
    };

    private readonly SlideArguments slides = new("slides");
    private readonly TableOptions columns;
    private readonly TextReader? person;

    private PilotVerb(TextReader? person)
    {
        this.person = person;
        foreach (var option in new Option[] { output, yes, open, predictors, encoder, licence })
            command.Add(option);
        columns = new TableOptions(command);
        slides.Folder.Description = "Folder with the slides, or with their features. Read only.";
        slides.AddReadingTo(command);
        command.Add(table);
        command.Add(force);
        command.SetAction(RunAsync);
    }

    /// <param name="person">The answers to questions; null for those that are typed in the terminal, if there is one.</param>
    public static Command Create(TextReader? person = null) => new PilotVerb(person).command;

    private async Task RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var writer = parsed.InvocationConfiguration.Output;
        var hasTerminal = writer == Console.Out && !Console.IsInputRedirected && !Console.IsOutputRedirected;
        var input = hasTerminal ? Console.In : person;
        var terminal = new PilotTerminal(parsed.GetValue(yes) ? null : input, writer, cancellation);
        var request = Read(parsed);

        using var folder = new PilotFolder(parsed.GetRequiredValue(output));
        request = request with { Slides = request.Slides with { Store = folder.Store } };
        var pilot = await new PilotRun(request, folder, terminal, cancellation).RunAsync();
        var findings = ReportFindings.Read(folder.Results, pilot.Protocol);
        if (findings.Tissue is null)
            pilot.ReportTissue();

        writer.WriteLine();
        ResultText.Write(writer, pilot.Protocol, findings);
        writer.WriteLine("\n4/4  Preparing the pages");
        writer.WriteLine($"Report: {Path.Combine(folder.Results, ReportWriter.FileName)}");
        writer.WriteLine(SharingNote.PointTo(folder.Results));
        writer.WriteLine($"The model: {ModelRiskTexts.WarnResearcher(pilot.Protocol)}");
        if (parsed.GetValue(open) ?? hasTerminal)
            await PilotServer.ServeAsync(pilot, writer, startsBrowser: hasTerminal, cancellation);
        else
            await PilotFiles.WriteAsync(pilot, writer, cancellation);
    }

    /// <exception cref="LamellaException">The file is neither a slide nor a list of DICOM files.</exception>
    private static void RefuseTableOfVectors(string file)
    {
        if (SlideSearch.LooksLikeSlide(file) || SlideArguments.IsDicomDir(file))
            return;

        var quoted = ShellWord.Quote(file);
        throw new LamellaException(ErrorCodes.UsageWrong, $"'{file}' is a file, and a pilot reads a folder of slides or features.",
            "If it is a table with column names, and in each row an id and then its features, make such a folder first: "
                + $"./lamella bags import {quoted} --header --bag-column 0 --outcome-column -1 --out features");
    }

    /// <exception cref="LamellaException">The folder or the table is missing.</exception>
    private PilotRequest Read(ParseResult parsed)
    {
        if (File.Exists(parsed.GetRequiredValue(slides.Folder)) && Directory.Exists(parsed.GetRequiredValue(table)))
            throw new LamellaException(ErrorCodes.UsageWrong, "The table is given before the slides.", "Give the folder first.");

        if (File.Exists(parsed.GetRequiredValue(slides.Folder)))
            RefuseTableOfVectors(parsed.GetRequiredValue(slides.Folder));

        var draft = columns.Read(parsed) with
        {
            Tables = [Path.GetFullPath(parsed.GetRequiredValue(table))],
            Predictors = parsed.GetResult(predictors) is null ? null : parsed.GetValue(predictors),
            Encoder = parsed.GetValue(encoder) ?? "",
            Force = parsed.GetValue(force),
        };
        return new PilotRequest(draft, slides.ReadForProcessor(parsed, store: null), job => slides.AddDevice(job, parsed),
            parsed.GetValue(licence), parsed.GetValue(slides.Unconfined));
    }
}
