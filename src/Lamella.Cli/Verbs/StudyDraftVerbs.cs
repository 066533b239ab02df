namespace Lamella.Cli;

/// <summary><c>study new|evaluate|check|rehearse|schema</c>: drafts and checks study protocols.</summary>
internal static class StudyDraftVerbs
{
    public static Command[] All() => [New(), StudyEvaluateVerb.Create(), Check(), StudyRehearseVerb.Create(), Schema()];

    private static Command New()
    {
        var table = new Option<string[]>("--table")
        {
            Description = "The patients' table: CSV with comma, semicolon or tab, or an Excel workbook. You can give "
                + "one table for each hospital.",
            AllowMultipleArgumentsPerToken = true
        };
        var bags = new Option<string[]>("--bags")
        {
            Description = "Folder with the patients' feature bags, or a store of slides: one for all tables, or one for each table in the "
                + "same order.",
            AllowMultipleArgumentsPerToken = true
        };
        var output = new Option<string>("--out")
        {
            Description = "File for the protocol; the sites' maps are written to the same folder. Default: print the protocol only."
        };
        var external = new Option<string[]>("--external")
        {
            Description = "Hospitals that only test the model, for an external validation.",
            AllowMultipleArgumentsPerToken = true
        };
        var head = new Option<string>("--head")
        {
            Description = "With --bags: the network beside the regressions: attention (the default), deepmil, chowder, weldon, meanpool, "
                + "transformer or transmil. linear drafts the regression alone."
        };
        var encoder = new Option<string>("--encoder")
        {
            Description = "With bags that do not name their encoder: its name and version, for every hospital's map."
        };
        var epsilon = new Option<double?>("--epsilon")
        {
            Description = "The epsilon of differential privacy, with which one model replaces all models and analyses. "
                + $"Default: {PrivacySpec.UsualEpsilon} with --answers, and none with --table. With --agreement, it is "
                + "for the hospitals that only test."
        };
        var force = new Option<bool>("--force") { Description = "Replace an existing protocol and its maps." };
        var command = new Command("new", "Draft a commented protocol from a table, or from the hospitals' answers to a question.")
        {
            table, bags, output, external, head, encoder, epsilon, force,
        };
        var columns = new TableOptions(command);
        var answers = new AnswerOptions(command, table, output, external, head, epsilon, force, columns);

        // Reading a table takes no token, and only a synchronous action is interrupted without one.
        command.SetAction(parsed =>
        {
            if (answers.AreGiven(parsed))
                answers.DraftAsync(parsed, CancellationToken.None).GetAwaiter().GetResult();
            else
                Draft(Read(parsed), parsed);
        });

        StudyDraftRequest Read(ParseResult parsed) => columns.Read(parsed) with
        {
            Tables = parsed.GetRequiredValue(table),
            Bags = parsed.GetValue(bags) ?? [],
            Output = parsed.GetValue(output) ?? "",
            Force = parsed.GetValue(force),
            Head = parsed.GetValue(head) ?? "",
            Encoder = parsed.GetValue(encoder) ?? "",
            External = parsed.GetValue(external) ?? [],
            Epsilon = parsed.GetValue(epsilon),
        };
        return command;
    }

    private static void Draft(StudyDraftRequest request, ParseResult parsed)
    {
        var output = parsed.InvocationConfiguration.Output;
        var terminal = PilotTerminal.Open(output, person: null, asksNothing: false, CancellationToken.None);
        if (terminal.CanAsk && request.Predictors is null)
            request = request with { Predictors = new PredictorQuestion(request, terminal).AskAsync().GetAwaiter().GetResult() };

        var notes = parsed.InvocationConfiguration.Error;
        var drafted = StudyDrafter.Draft(request, (request.Output.Length > 0 ? output : notes).WriteLine);
        if (drafted.MapFolder is not null)
        {
            WriteNextSteps(drafted, request, parsed, output);
            return;
        }

        output.Write(drafted.Draft.Protocol);
        if (drafted.Inventory is { } inventory)
            InventoryWriter.Write(inventory, file: null, hasMap: false, notes);
        WriteLines(notes, drafted.Draft.CandidateNotes);
        notes.WriteLine("A study also needs a map for each hospital. To write the protocol and the maps, add: --out study.yaml");
    }

    private static void WriteNextSteps(StudyDraftResult drafted, StudyDraftRequest request, ParseResult parsed, TextWriter output)
    {
        var protocol = request.Output;
        var (draft, data, maps, isEncoderUnnamed) = drafted;
        output.WriteLine($"Drafted {protocol}, with {draft.Maps.Count} site map{(draft.Maps.Count == 1 ? "" : "s")} in {maps}.");
        if (drafted.Inventory is { } inventory)
            InventoryWriter.Write(inventory, Path.Combine(maps!, Inventory.FileName), hasMap: false, output);
        WriteLines(output, [.. draft.ColumnNotes, .. draft.SiteNotes, .. draft.Forecast?.ListLines() ?? []]);
        if (!draft.CandidateNotes.IsEmpty)
            WriteLines(output, draft.CandidateNotes.Select(line => line.Contains("--predictors") ? $"{line} --force" : line));
        OrderedOutcomeAdvice.Write(draft, parsed, output);
        if (isEncoderUnnamed)
            output.WriteLine("The bags do not name their encoder, so Lamella cannot check that all hospitals used the same one. If they "
                + "did, name it in every map: add --encoder NAME --force");
        if (draft.Maps.Count == 1 && request.Site.Length == 0)
            output.WriteLine("The study has one hospital only. If a column names the hospital, add: --site COLUMN --force");
        foreach (var doubt in draft.Doubts)
            output.WriteLine($"{doubt} If another column names the patients, add: --id COLUMN --force");
        output.WriteLine("Complete the lines marked WRITE, and confirm the guesses marked CHECK. Then run:");
        output.WriteLine($"  ./lamella study check {ShellWord.Quote(protocol)} --data {ShellWord.Quote(data)}");
    }

    private static void WriteLines(TextWriter output, IEnumerable<string> lines)
    {
        foreach (var line in lines)
            output.WriteLine(EventDescriber.PlainLines(line));
    }

    private static Command Check()
    {
        var study = new Argument<string>("study") { Description = "The study protocol, YAML or JSON." };
        var data = new Option<string>("--data") { Description = "Folder with the sites' data, to check maps, cohorts and bags too." };
        var set = new Option<string[]>("--set")
        {
            Description = "key=value: override a protocol setting.",
            AllowMultipleArgumentsPerToken = true
        };
        var policy = new Option<string>("--policy") { Description = "A hospital's policy to check against. Default: the starting policy." };
        var verbose = new Option<bool>("--verbose")
        {
            Description =
            "Print the tables of hospitals and predictors, and every note, also if they are long."
        };
        var command = new Command("check", "Check a protocol and, with --data, every site's tables "
            + "and bags. Lists all errors.") { study, data, set, policy, verbose };
        command.SetAction(parsed =>
        {
            var file = parsed.GetRequiredValue(study);
            var found = StudyChecker.Check(file, parsed.GetValue(data), parsed.GetValue(set) ?? [], parsed.GetValue(policy));
            StudyFindingsWriter.Write(found, file, parsed.GetValue(policy), parsed.GetValue(verbose),
                parsed.InvocationConfiguration.Output);
            return found.IsPassed ? 0 : 1;
        });
        return command;
    }

    private static Command Schema()
    {
        var output = new Option<string>("--out") { Description = "File to write. Default: print it." };
        var command = new Command("schema", "Print the JSON schema of protocols, for editors.") { output };
        command.SetAction(parsed =>
        {
            if (parsed.GetValue(output) is { Length: > 0 } file)
                DurableFile.ReplaceText(file, ProtocolSchema.Generate());
            else
                parsed.InvocationConfiguration.Output.Write(ProtocolSchema.Generate());
        });
        return command;
    }
}
