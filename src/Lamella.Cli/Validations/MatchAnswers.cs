namespace Lamella.Cli;

/// <summary>Keeps a person's answers about a new table. Where nobody can be asked, it names all open questions at once.</summary>
/// <param name="given">The words of <c>--match</c>, each SUBJECT=ANSWER. A later one counts.</param>
internal sealed class MatchAnswers(PilotTerminal terminal, IEnumerable<string> given)
{
    private const int MaxNamed = 12;

    private readonly List<string> all = [.. given];
    private readonly List<(string Question, string Option)> open = [];

    public IEnumerable<string> All => all;

    /// <summary>Gets whether a match says what a number in a cell means.</summary>
    public static bool IsAboutNumber(string match) =>
        match[..Math.Max(0, match.LastIndexOf('='))].Split(':') is [_, .., var cell] && CellAnswers.IsNumber(cell);

    public static bool IsAbout(string match, string variable) =>
        match.Contains('=') && new[] { '=', ':' }.Any(mark => match.StartsWith(variable + mark, StringComparison.OrdinalIgnoreCase));

    /// <param name="subject">A variable, or a variable and a cell with a colon between them.</param>
    /// <returns>Null if nobody has answered.</returns>
    public string? Find(string subject) =>
        all.FindLast(match => match.StartsWith($"{subject}=", StringComparison.OrdinalIgnoreCase))?[(subject.Length + 1)..].Trim();

    public void Add(string subject, string answer) => all.Add($"{subject}={answer}");

    /// <summary>Asks for one of some names. Without a person, a guess counts as the answer.</summary>
    /// <param name="placeholder">What the option's help calls the answer.</param>
    /// <returns>Null if the question stays open.</returns>
    public async Task<string?> AskAsync(string subject, string question, IReadOnlyList<string> names, string? guess, string placeholder)
    {
        var option = $"--match {ShellWord.Quote($"{subject}={placeholder}")}";
        if (terminal.CanAsk)
            return await terminal.ChooseAsync(question, option, names, guess);
        if (guess is null)
            open.Add(($"{question} One of: {string.Join(", ", names)}.", option));
        return guess;
    }

    /// <summary>Forgets a wrong answer, so that it does not stop the next run.</summary>
    public LamellaException Refuse(string subject, string fault, string remedy)
    {
        all.RemoveAll(match => match.StartsWith($"{subject}=", StringComparison.OrdinalIgnoreCase));
        return new LamellaException(ErrorCodes.UsageWrong, fault, remedy);
    }

    /// <exception cref="LamellaException">An answer is about no variable of the model.</exception>
    public void RequireKnown(List<Variable> variables)
    {
        if (all.Find(match => !variables.Exists(variable => IsAbout(match, variable.Name))) is not { } unknown)
            return;

        all.Remove(unknown);
        throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid value: --match {unknown}.",
            $"Write VARIABLE=COLUMN or VARIABLE:CELL=CODE, with one of: {string.Join(", ", variables.Select(one => one.Name))}.");
    }

    /// <exception cref="LamellaException">A question is open.</exception>
    public void RequireAll()
    {
        if (open.Count == 0)
            return;

        var named = open.Take(MaxNamed).ToList();
        var fault = $"The table does not match the model's variables.\n{string.Join('\n', named.Select(one => one.Question))}";
        var step = new NextStep($"Add, each with its answer: {string.Join(' ', named.Select(one => one.Option))}")
        {
            OnPage = "Write the model's names and codes in the table, and leave an unknown value empty.",
        };
        throw new LamellaException(ErrorCodes.ColumnUnknown, EventDescriber.PlainLines(fault), step);
    }
}
