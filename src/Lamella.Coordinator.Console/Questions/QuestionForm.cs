using System.Text.RegularExpressions;

namespace Lamella.Coordinator.Console;

/// <summary>Fills the form for a question, and turns what was typed into a question's text.</summary>
internal static partial class QuestionForm
{
    public const string Outcome = "outcome";

    /// <summary>Gets the kinds of outcome, with their words.</summary>
    public static OrderedDictionary<string, string> Tasks { get; } = new()
    {
        ["binary"] = "One of two classes, such as response",
        ["survival"] = "Time to an event, such as survival",
        ["multiclass"] = "One of several classes, such as a subtype",
        ["regression"] = "A number",
    };

    /// <summary>Gets the names of the rows for variables.</summary>
    public static IEnumerable<string> Rows => Enumerable.Range(1, StudyQuestion.MaxVariables).Select(number => $"v{number}");

    public static Dictionary<string, string> Fill(StudyQuestion question)
    {
        var seen = question.Task is SurvivalTask survival ? question.Find(survival.Event) : null;
        (string, string)[] fields =
        [
            ("study", question.Study), ("title", question.Title), ("question", question.Question), ("encoder", question.Encoder ?? ""),
            ("stain", question.Stain ?? Stains.Routine),
            ("task", question.Task switch
            {
                BinaryTask => "binary", SurvivalTask => "survival", MulticlassTask => "multiclass", _ => "regression",
            }),
            ("positive", question.Task is BinaryTask task ? VariableForm.Join([task.Positive, .. task.AlsoPositive ?? []]) : ""),
            ("event-name", seen?.Name ?? ""), ("event-meaning", seen?.Meaning ?? ""),
            .. VariableForm.Fill(Outcome, question.Find(question.Task.OutcomeVariables[0]), question),
            .. question.Dictionary.ExceptBy(question.Task.OutcomeVariables, v => v.Name).Zip(Rows)
                .SelectMany(row => VariableForm.Fill(row.Second, row.First, question)),
        ];
        return fields.ToDictionary();
    }

    /// <summary>Reads the short name, which is made of the title unless it is given.</summary>
    /// <exception cref="LamellaException">It is invalid.</exception>
    public static string ReadName(Act act)
    {
        var name = act.Find("study") ?? DraftSites.IdOf(act["title"]).TrimEnd('-');
        if (!SiteId.IsValid(name))
            throw Refuse($"A short name has up to {SiteId.MaxLength} lower-case letters, digits and hyphens.").InField("study");
        return name;
    }

    /// <summary>Reads the whole form. It has no fields for analyses, so those are the copied question's.</summary>
    /// <inheritdoc cref="Read" path="/exception"/>
    public static async Task<string> ReadWholeAsync(Act act, IEnumerable<string> sites)
    {
        var copied = act.Find(SlidesChoice.CopyField) is { } name ? await QuestionStarts.FindAsync(act.Call, name) : null;
        return Read(act, await SlidesChoice.ReadAsync(act), sites, copied?.Analyses);
    }

    /// <exception cref="LamellaException">Something is missing or invalid; the message names the variable.</exception>
    public static string Read(Act act, SlidesChoice slides, IEnumerable<string> sites, AnalysesSpec? analyses = null)
    {
        var outcome = VariableForm.Read(act, Outcome, isNumber: act["task"] is "survival" or "regression", isLater: true);
        var task = ReadTask(act, outcome.Variable);
        var variables = Rows.Where(row => act[$"{row}-name"] != "")
            .Select(row => VariableForm.Read(act, row, act[$"{row}-type"] == VariableForm.Number, act[$"{row}-later"] != ""))
            .Append(outcome).ToList();
        if (task is SurvivalTask survival)
            variables.Add((ReadEvent(act, survival), null));
        var question = new StudyQuestion
        {
            Study = ReadName(act),
            Title = act["title"],
            Question = act["question"],
            Sites = [.. sites.Where(SiteId.IsValid).Select(site => new SiteSpec(new SiteId(site), SiteRole.Train))],
            Dictionary = [.. variables.Select(v => v.Variable)],
            Include = variables.Select(v => v.Criterion).OfType<Criterion>().ToImmutableArray() is [_, ..] criteria ? criteria : null,
            Task = task,
            Encoder = slides.Encoder,
            Extraction = slides.Extraction,
            DeclaredContract = slides.DeclaredContract,
            Analyses = analyses,
            Stain = slides.Encoder is null ? null : act.Find("stain") ?? Stains.Routine,
        };
        var (text, faults) = (QuestionFile.Write(QuestionAnalyses.Adapt(question)), new FaultList());
        return question.Sites.IsEmpty ? throw Refuse("No hospital is chosen.")
            : variables.CountBy(v => v.Variable.Name).FirstOrDefault(name => name.Value > 1).Key is { } twice
                ? throw Refuse($"Two variables are called '{twice}'.")
            : QuestionFile.Read(text, "the question", faults) is not null ? text
            : throw Refuse(string.Join('\n', faults.Sorted().Select(f => $"{NameField(f.Path, question)}{f.Wrong} {f.Allowed}")));
    }

    private static TaskSpec ReadTask(Act act, Variable outcome) => act["task"] switch
    {
        "survival" => new SurvivalTask(outcome.Name,
            act.Find("event-name") ?? throw Refuse("The event has no name.").InField("event-name")),
        "regression" => new RegressionTask(outcome.Name),
        "multiclass" => new MulticlassTask(outcome.Name, outcome.Codes),
        _ => VariableForm.Split(act["positive"]) is [var first, .. var others]
            ? new BinaryTask(outcome.Name, first) { AlsoPositive = others.IsEmpty ? null : others }
            : throw Refuse("The category to predict is missing.").InField("positive"),
    };

    private static Variable ReadEvent(Act act, SurvivalTask task) => new()
    {
        Name = task.Event,
        Meaning = act.Find("event-meaning") ?? "1 for an event, 0 if censored",
        Type = VariableType.Code,
        Codes = ["0", "1"],
        KnownAt = KnownAt.Later,
    };

    /// <summary>The person has seen a form, so a fault names its variable and not its line.</summary>
    private static string NameField(string path, StudyQuestion question) => Element().Match(path).Groups switch
    {
        [_, { Value: "dictionary" }, var index] => $"{question.Dictionary[int.Parse(index.Value)].Name}: ",
        [_, { Value: "include" }, var index] => $"{question.Include!.Value[int.Parse(index.Value)].Variable}: ",
        _ => path == "study" ? "Short name: " : path.StartsWith("task.positive", StringComparison.Ordinal) ? "Category to predict: " : "",
    };

    private static LamellaException Refuse(string fault) => new(ErrorCodes.UsageWrong, fault, "Nothing was sent. Correct the form below.");

    [GeneratedRegex(@"^(\w+)\[(\d+)\]")]
    private static partial Regex Element();
}
