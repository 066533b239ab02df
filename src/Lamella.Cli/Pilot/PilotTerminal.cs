namespace Lamella.Cli;

/// <summary>Asks a person in a terminal.</summary>
/// <param name="input">Null if nobody is to be asked.</param>
internal sealed class PilotTerminal(TextReader? input, TextWriter output, CancellationToken cancellation)
{
    public bool CanAsk => input is not null;

    public TextWriter Output => output;

    /// <summary>Gets whether a person sits at a real terminal, whether or not she is asked.</summary>
    public bool IsLive { get; private init; }

    /// <param name="person">The answers to questions; null for those that are typed in the terminal, if there is one.</param>
    /// <param name="asksNothing">Whether <c>--yes</c> is given.</param>
    public static PilotTerminal Open(TextWriter output, TextReader? person, bool asksNothing, CancellationToken cancellation)
    {
        var isLive = output == Console.Out && !Console.IsInputRedirected && !Console.IsOutputRedirected;
        var answers = isLive ? Console.In : person;
        return new PilotTerminal(asksNothing ? null : answers, output, cancellation) { IsLive = isLive };
    }

    /// <summary>Writes a line that may quote a table or a file's name.</summary>
    public void Say(string text) => output.WriteLine(EventDescriber.PlainLines(text));

    /// <param name="option">The option that answers the question in a script.</param>
    /// <exception cref="LamellaException">Nobody answers.</exception>
    public async Task<string> AskAsync(string question, string option)
    {
        string? answer = null;
        if (input is not null)
        {
            output.Write($"{EventDescriber.Plain(question)} ");

            // A terminal's read cannot be cancelled.
            answer = await Task.Run(input.ReadLine, cancellation).WaitAsync(cancellation);
        }

        return answer?.Trim() ?? throw new LamellaException(ErrorCodes.UsageWrong, $"An answer is missing: {question}", $"Add: {option}");
    }

    /// <summary>Asks for one of some names, until the answer is valid.</summary>
    /// <param name="usual">What an empty answer means; null if there is no such guess.</param>
    public async Task<string> ChooseAsync(string question, string option, IReadOnlyList<string> names, string? usual = null)
    {
        if (!CanAsk)
            await AskAsync($"{question} One of: {string.Join(", ", names)}.", option);

        Say($"\n{question} ({option})");

        // Among codes such as 1 and 2, a number must mean the code, and not its place.
        var isNumbered = !names.Any(name => double.TryParse(name, out _));
        foreach (var (index, name) in names.Index())
            Say(isNumbered ? $"{index + 1,4}  {name}" : $"  {name}");

        var prompt = isNumbered ? "Type its number or name" : "Type it";
        while (true)
        {
            var answer = await AskAsync(usual is null ? $"{prompt}:" : $"{prompt}, or press Enter for {usual}:", option);
            if (answer.Length == 0 && usual is not null)
                return usual;
            if (names.FirstOrDefault(name => CodeNormaliser.KeyOf(name) == CodeNormaliser.KeyOf(answer)) is { } named)
                return named;
            if (isNumbered && int.TryParse(answer, out var number) && number >= 1 && number <= names.Count)
                return names[number - 1];
        }
    }
}
