using System.CommandLine;
using static Lamella.Evidence.EventDescriber;

namespace Lamella.Coordinator;

/// <summary><c>study question|ask|answers</c>: asks hospitals how many patients they would have for a study.</summary>
internal static class StudyQuestionVerbs
{
    public static Command[] All() => [Question(), Ask(), Answers()];

    private static Command Question()
    {
        var from = new Argument<string>("from")
        {
            Description = "An example: response, survival or biomarker; or a pilot's protocol. "
                + "With --at, also an earlier study or question.",
        };
        var at = StudyVerbOptions.Coordinator();
        at.Required = false;
        var declare = CreateDeclare();
        var command = new Command("question", "Print a question for the hospitals, to edit and send with 'study ask'.")
        {
            from, at, declare,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var name = parsed.GetRequiredValue(from);
            using var client = parsed.GetValue(at) is { } place ? StudyVerbOptions.CreateClient(place) : null;
            if (Path.HasExtension(name))
            {
                void LeaveOut(string names, string advice) => parsed.InvocationConfiguration.Error.WriteLine(
                    $"Left out, because the pilot's values come from your table: {names}. {advice}");

                parsed.InvocationConfiguration.Output.Write(await ReadAsync(name, parsed, declare, client, LeaveOut, cancellation));
                return;
            }

            parsed.InvocationConfiguration.Output.Write(
                QuestionFile.Write(client is null ? QuestionFile.FindExample(name) : await client.CopyQuestionAsync(name, cancellation)));
        });
        return command;
    }

    private static Command Ask()
    {
        var file = new Argument<string>("question") { Description = "A pilot's protocol, or a question as 'study question' prints it." };
        var purpose = new Option<string>("--purpose") { Description = "What the study would be for, in one sentence.", Required = true };
        var (at, by) = (StudyVerbOptions.Coordinator(), StudyVerbOptions.By());
        var declare = CreateDeclare();
        var command = new Command("ask", "Ask the hospitals how many patients they would have for a study.")
        {
            file, at, purpose, by, declare,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var place = parsed.GetRequiredValue(at);
            using var client = StudyVerbOptions.CreateClient(place);
            var source = parsed.GetRequiredValue(file);

            // Answers spend the hospitals' budgets, so a predictor that is missing from the question is expensive to add.
            void Refuse(string names, string advice) => throw new LamellaException(ErrorCodes.UsageWrong,
                $"The pilot's values of {names} come from your table, and must stay here. Nothing was sent.",
                $"{advice}\nOr write a question without them, and ask that: "
                + $"./lamella study question {ShellWord.Quote(source)} --at {ShellWord.Quote(place)} > question.yaml");

            var text = await ReadAsync(source, parsed, declare, client, Refuse, cancellation);
            var asked = await client.AskAsync(new QuestionRequest(text,
                parsed.GetRequiredValue(purpose), StudyVerbOptions.RequireName(parsed.GetValue(by), place)), cancellation);
            WriteAnswers(asked, place, parsed.InvocationConfiguration.Output);
            if (asked.Question.Extraction is { IsBuiltIn: false, Weights: null } unshared)
            {
                parsed.InvocationConfiguration.Output.WriteLine($"Note: the question comes without the weights of {unshared.Encoder}. "
                    + "To give them to the hospitals, share them and ask again: ./lamella encoder share --help");
            }

            if (asked.Question is { Encoder: not null, Contract: null })
            {
                parsed.InvocationConfiguration.Output.WriteLine("Note: the question has no budget, so hospitals must extract their slides "
                    + $"on their own. To give them weights and settings, add 'budget: {TileBudget.Default.Name}' and ask again.");
            }
        });
        return command;
    }

    private static Command Answers()
    {
        var name = new Argument<string>("question") { Description = "The question's short name, or the first digits of its hash." };
        var (at, json) = (StudyVerbOptions.Coordinator(), VerbJson.CreateOption());
        var command = new Command("answers", "Show the hospitals' answers to a question.") { name, at, json };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = StudyVerbOptions.CreateClient(parsed.GetRequiredValue(at));
            var asked = await client.GetQuestionAsync(parsed.GetRequiredValue(name), cancellation);
            if (parsed.GetValue(json))
                VerbJson.Write(asked, parsed.InvocationConfiguration.Output);
            else
                WriteAnswers(asked, parsed.GetRequiredValue(at), parsed.InvocationConfiguration.Output);
        });
        return command;
    }

    private static Option<string[]> CreateDeclare() => new("--declare")
    {
        Description = "With a pilot: a number's typical value and spread, or all codes of a variable, from general knowledge, as in "
            + "crp=5,10 or type=ductal,lobular. Repeat it for each variable.",
    };

    /// <summary>Reads a question's text. A pilot's protocol becomes a question to all members here, and is never sent itself.</summary>
    /// <param name="client">Null for the hospitals of the examples.</param>
    private static async Task<string> ReadAsync(string file, ParseResult parsed, Option<string[]> declare, LocalClient? client,
        Action<string, string> onUndeclared, CancellationToken cancellation)
    {
        var text = SourceFile.ReadText(file, "question");
        var declarations = parsed.GetValue(declare) ?? [];
        if (PilotQuestion.Find(text, file, parsed.InvocationConfiguration.Error.WriteLine) is not { } started)
        {
            if (declarations.Length > 0)
                throw new LamellaException(ErrorCodes.UsageWrong, "--declare needs a pilot's protocol.", $"Write the values into {file}.");
            return text;
        }

        var question = PilotDeclarations.Apply(started, declarations, onUndeclared);
        if (client is null)
            return QuestionFile.Write(question with { Sites = QuestionFile.Examples[0].Sites });

        var federation = await client.GetFederationAsync(cancellation);
        var members = federation.Sites.Where(site => site.Removal is null).Select(site => new SiteId(site.Site)).ToList();
        if (members.Count == 0)
            throw new LamellaException(ErrorCodes.RequestRefused, "No hospital has joined the federation.", "Invite the hospitals first.");
        return QuestionFile.Write(question with { Sites = [.. members.Select(site => new SiteSpec(site, SiteRole.Train))] });
    }

    private static void WriteAnswers(QuestionState asked, string at, TextWriter output)
    {
        var (question, found, hash) = (asked.Question, new Feasibility(asked), Readable.Hash(asked.Hash));
        output.WriteLine(Plain($"Question {question.Study} ({hash}): {question.Title}"));
        output.WriteLine(PlainFacts(question.Sites.Select(site => (site.Id.Value, asked.AnswerOf(site.Id) switch
        {
            null => "no answer yet",
            { Counts: { } counts } => string.Join(' ', found.ListFindings(site.Id).Prepend(
                $"about {QuestionWords.Show(counts.Eligible)} eligible ({QuestionWords.List(question.Outcomes, counts.Outcomes)}). "
                + $"Excluded: {found.DescribeExcluded(counts)}. Counted on {asked.DateOf(site.Id):d MMM yyyy}.")),
            var declined => $"declined: {declined.Reason}",
        }))));
        output.WriteLine(found.Usable.Count == 0 ? $"See the answers: ./lamella study answers {hash} --at {ShellWord.Quote(at)}" : $"""
            About {QuestionWords.Show(found.Eligible)} eligible patients in all. Every count has noise.
            {DetectableEffect.Describe(found)}
            Draft the study: ./lamella study new --answers {hash} --at {ShellWord.Quote(at)} --out {question.Study}-study.yaml
            """);
    }
}
