using System.Net;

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
        Description = "Folder for protocol, features and results. Repeat the command to resume, to take in new slides, or to add "
            + "another outcome or encoder.",
        DefaultValueFactory = _ => "pilot",
    };

    private readonly Option<string?> encoder = new("--encoder")
    {
        Description = "A foundation model's name, such as H0-mini, which is then downloaded. Or its weights, or its name in 'encoder "
            + "list', or built-in. A new pilot on slides asks for it, and a script must name it. With a folder of features: the "
            + "name of their encoder.",
    };

    private readonly Option<string?> licence = new("--license") { Description = "The licence of those weights, in one line." };
    private readonly BudgetOption budget = new("How much of each slide is read.");
    private readonly Option<bool> yes = new("--yes") { Description = "Ask nothing, as in a script." };
    private readonly Option<bool> force = new("--force") { Description = "Draft the protocol and its map again, without your edits." };

    private readonly Option<bool?> open = new("--open")
    {
        Description = "Serve the pages to a browser until Ctrl-C. With 'false' they are written as files. Default: true in a terminal.",
    };

    private readonly Option<int?> port = new("--port") { Description = "Port of the pages, for a tunnel to a server. Default: any." };

    private readonly Option<string[]> external = new("--external")
    {
        Description = $"COLUMN=VALUE: the patients who only test the models, or '{PilotInterview.None}'. Each value is a cohort.",
        AllowMultipleArgumentsPerToken = true,
    };

    private readonly Option<string?> rival = new("--rival")
    {
        Description = "Column to compare the model with, such as a pathologist's score or another program's predictions, or "
            + $"'{PilotInterview.None}'. Nothing is trained again.",
    };

    private readonly Option<string[]> subgroups = new("--subgroup")
    {
        Description = "Up to three columns in whose groups the model is also tested: COLUMN, or COLUMN=CUT,CUT for a number; or "
            + $"'{PilotInterview.None}'. They need not predict.",
        AllowMultipleArgumentsPerToken = true,
    };

    private readonly Option<string?> ofFeatures = new("--slides")
    {
        Description = "With features of TRIDENT, STAMP or CLAM: the folder of their slides, for heatmaps. Nothing is encoded.",
    };

    private readonly SlideArguments slides = new("slides");
    private readonly TableOptions columns;
    private readonly TextReader? person;

    private PilotVerb(TextReader? person)
    {
        this.person = person;
        foreach (var option in new Option[] { output, yes, open, port, external, rival, subgroups, encoder, licence, budget, ofFeatures })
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
        var terminal = PilotTerminal.Open(parsed.InvocationConfiguration.Output, person, parsed.GetValue(yes), cancellation);
        var request = Read(parsed);
        var serves = parsed.GetValue(open) ?? (terminal.IsLive || parsed.GetValue(port) is not null);

        var named = PilotProject.Open(parsed.GetRequiredValue(output));
        var folder = named;
        using (await named.Project.ReserveAsync(terminal.Output, cancellation))
        {
            if (named.Number == 0)
                folder = await new StudyChooser(named.Project, request, terminal).ChooseAsync(cancellation);
            var pilot = await new PilotRun(request, folder, terminal).RunAsync(cancellation);
            WriteResults(pilot, terminal.Output);
            if (!serves)
                await PilotFiles.WriteAsync(pilot, terminal.Output, request.IsUnconfined, cancellation);
        }

        // Other commands can work in the project while its pages are open.
        if (serves)
            await PilotServer.ServeAsync(new ServedProject(folder, request, cancellation), terminal, parsed.GetValue(port));
    }

    private static void WriteResults(PilotStudy pilot, TextWriter writer)
    {
        var results = pilot.Folder.Results;
        writer.WriteLine();
        ResultText.Write(writer, pilot.Protocol, pilot.ReadFindings());
        if (pilot.Folder.Read().IsFirstLook)
            writer.WriteLine($"This is a first look, which may miss small lesions. {PilotExtraction.GoingOn}");
        if (new StudyTable(pilot.Folder.Project) is { Rows.Count: > 1 } studies)
        {
            writer.WriteLine();
            studies.Write(writer);
        }

        writer.WriteLine("\n4/4  Preparing the pages");
        foreach (var line in SharingNote.ListReports(results, pilot.Protocol, "Report"))
            writer.WriteLine(line);
        writer.WriteLine(SharingNote.PointTo(results));
        writer.WriteLine($"The model: {ModelRiskTexts.WarnResearcher(pilot.Protocol)}");
        writer.WriteLine($"For a model that others may have: {new GiveAway(pilot).Command}");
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

        if (parsed.GetValue(port) is < 1 or > IPEndPoint.MaxPort)
            throw new LamellaException(ErrorCodes.UsageWrong, "The port is out of range.", "Choose one like this: --port 8080");

        var draft = columns.Read(parsed);
        draft = draft with
        {
            Join = [.. draft.Join.Select(name => File.Exists(name) ? Path.GetFullPath(name) : name)],
            Tables = [Path.GetFullPath(parsed.GetRequiredValue(table))],
            Encoder = parsed.GetValue(encoder) ?? "",
            Force = parsed.GetValue(force),
            Subgroups = parsed.GetResult(subgroups) is null ? null : parsed.GetValue(subgroups),
        };
        return new PilotRequest(draft, slides.ReadForProcessor(parsed, store: null), job => slides.AddDevice(job, parsed),
            parsed.GetValue(licence), parsed.GetValue(slides.Unconfined))
        {
            External = parsed.GetResult(external) is null ? null : parsed.GetValue(external),
            Rival = parsed.GetValue(rival),
            Budget = budget.Read(parsed),
            HasGpu = slides.HasGpu(parsed),
            SlidesOfFeatures = TilePlacer.RequireFolder(parsed.GetValue(ofFeatures)),
        };
    }
}
