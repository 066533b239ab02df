using System.CommandLine.Parsing;

namespace Lamella.Cli;

/// <summary>The options with which <c>study new</c> drafts from the answers to a question, in place of a table.</summary>
internal sealed class AnswerOptions
{
    private readonly Option<string> question =
        new("--answers") { Description = "In place of --table: a question that hospitals have answered." };
    private readonly Option<string> at = StudyVerbOptions.Coordinator();

    private readonly Option<string[]> without = new("--without")
    {
        Description = "With --answers: hospitals to leave out.",
        AllowMultipleArgumentsPerToken = true,
    };

    private readonly Option<bool> agreement = new("--agreement")
    {
        Description = "With --answers: draft all models and analyses, without differential privacy. Every hospital must have recorded "
            + "the consortium's agreement, unless it only tests and --epsilon is given.",
    };

    private readonly Option<double?> epsilon;
    private readonly TableOptions columns;
    private readonly (Option<string> Output, Option<string[]> External, Option<string> Head, Option<bool> Force) shared;

    /// <summary>Adds the options to the command, which then takes either these or those about a table.</summary>
    public AnswerOptions(Command command, Option table, Option<string> output, Option<string[]> external, Option<string> head,
        Option<double?> epsilon, Option<bool> force, TableOptions columns)
    {
        this.epsilon = epsilon;
        this.columns = columns;
        (at.Required, shared) = (false, (output, external, head, force));
        List<Option> ofAnswers = [question, at, without, agreement];
        var ofTables = command.Options.Except([output, external, head, epsilon, force, columns.Predictors, columns.Confounders]).ToList();
        ofAnswers.ForEach(command.Add);
        command.Validators.Add(result =>
        {
            bool Has(Option option) => result.GetResult(option) is OptionResult { Implicit: false };
            if (!Has(question) && !Has(table))
                result.AddError("Option '--table' is required. Without a table, use '--answers'.");
            else if ((Has(question) ? ofTables : ofAnswers).Find(Has) is { } other)
                result.AddError($"Option '{other.Name}' cannot be used with '{(Has(question) ? question : table).Name}'.");
            else if (Has(question) && !Has(at))
                result.AddError("Option '--at' is required with '--answers'.");
        });
    }

    public bool AreGiven(ParseResult parsed) => parsed.GetResult(question) is not null;

    /// <exception cref="LamellaException">The file exists, or the coordinator cannot draft the study.</exception>
    public async Task DraftAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var (file, place) = (parsed.GetValue(shared.Output), parsed.GetRequiredValue(at));
        if (File.Exists(file) && !parsed.GetValue(shared.Force))
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"The draft would replace {file}.",
                "Add --force to replace it, or choose another file with --out.");
        string[]? Read(Option<string[]> list) =>
            parsed.GetValue(list) is [_, ..] names ? [.. names.SelectMany(name => name.Split(',')).Except([PilotInterview.None])] : null;
        using var client = StudyVerbOptions.CreateClient(place);
        var asked = await client.GetQuestionAsync(parsed.GetRequiredValue(question), cancellation);
        var draft = await client.DraftAsync(asked.Hash, new DraftChoices
        {
            External = Read(shared.External),
            Without = Read(without),
            Predictors = Read(columns.Predictors),
            AdjustFor = Read(columns.Confounders),
            Head = parsed.GetValue(shared.Head),
            Epsilon = parsed.GetValue(epsilon),
            Agreement = parsed.GetValue(agreement),
        }, cancellation);
        var output = parsed.InvocationConfiguration.Output;
        var forecast = ProtectionForecast.Of(new Feasibility(asked, Read(without) ?? []), draft.Read());
        List<string> lines = [.. draft.Notes, .. forecast?.ListLines() ?? []];
        if (!parsed.GetValue(agreement))
            lines.Add($"--agreement drafts all models and analyses without differential privacy. {PrivacyLimits.AgreementNeeded}");
        var notes = lines.Select(note => ("Note", note.TrimStart()));
        if (file is null)
        {
            output.Write(draft.Protocol);
            parsed.InvocationConfiguration.Error.WriteLine(EventDescriber.PlainFacts(notes));
            return;
        }

        DurableFile.ReplaceText(file, draft.Protocol);
        var purpose = ShellWord.Quote(EventDescriber.Plain(asked.Purpose));
        output.WriteLine($"""
            Drafted {file}.
            {EventDescriber.PlainFacts(DraftWords.Describe(draft.Read()).Concat(notes))}
            Try it on made-up patients: ./lamella study rehearse {ShellWord.Quote(file)} --out rehearsal
            Propose it: ./lamella study propose {ShellWord.Quote(file)} --at {ShellWord.Quote(place)} --purpose {purpose} --by NAME
            """);
    }
}
