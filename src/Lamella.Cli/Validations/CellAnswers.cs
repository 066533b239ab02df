namespace Lamella.Cli;

/// <summary>Gets a person's answers about the cells of one variable, and writes them into a map.</summary>
/// <param name="codes">What a cell can be read as; empty for any number.</param>
internal sealed class CellAnswers(Variable variable, ImmutableArray<string> codes, MatchAnswers answers, PilotTerminal terminal)
{
    public static bool IsNumber(string cell) => double.IsFinite(NumberCell.Parse(cell, '.'));

    /// <summary>Drops what the study's map says about numbers, which another table may use otherwise. Words keep their meaning.</summary>
    public static SiteMap ForgetNumbers(SiteMap map, string variable)
    {
        var codes = map.Codes.GetValueOrDefault(variable, []);
        codes = codes.RemoveRange(codes.Keys.Where(IsNumber));

        // No table has a real use for numbers such as 999.
        var missing = map.MissingIn.GetValueOrDefault(variable, [])
            .RemoveAll(cell => IsNumber(cell) && !MissingValue.IsUsualNumber(NumberCell.Parse(cell, '.')));
        return map with
        {
            Codes = codes.IsEmpty ? map.Codes.Remove(variable) : map.Codes.SetItem(variable, codes),
            MissingIn = missing.IsEmpty ? map.MissingIn.Remove(variable) : map.MissingIn.SetItem(variable, missing),
        };
    }

    /// <returns>Null if nobody has answered.</returns>
    public string? Find(string cell) => answers.Find(SubjectOf(cell)) ?? answers.Find(SubjectOf(CodeNormaliser.Of(cell)));

    /// <param name="meaning">What the answer is, as a phrase.</param>
    /// <returns>Null if the question stays open.</returns>
    public async Task<string?> AskAsync(string column, string cell, string meaning)
    {
        var question = $"What is '{cell}' in column '{column}': {meaning}, or '{PilotInterview.None}' if it is unknown?";
        var code = await answers.AskAsync(SubjectOf(cell), question, [.. codes, PilotInterview.None], guess: null, "CODE");
        if (code is not null)
            answers.Add(SubjectOf(cell), code);
        return code;
    }

    /// <param name="answer">Null to leave the cell as it is.</param>
    /// <exception cref="LamellaException">The answer names no code.</exception>
    public SiteMap Apply(SiteMap map, string cell, string? answer)
    {
        if (answer is null)
            return map;

        var code = RequireCode(cell, answer);
        terminal.Say($"'{variable.Name}': '{cell}' is read as {(code is null ? "missing" : $"'{code}'")}.");
        if (code is null)
        {
            var missing = map.MissingIn.GetValueOrDefault(variable.Name, []).Union([cell]);
            return map with { MissingIn = map.MissingIn.SetItem(variable.Name, [.. missing]) };
        }

        // The study's map may translate another spelling of the cell.
        var translated = map.Codes.GetValueOrDefault(variable.Name, []);
        var spellings = translated.Keys.Where(known => CodeNormaliser.KeyOf(known) == CodeNormaliser.KeyOf(cell));
        return map with { Codes = map.Codes.SetItem(variable.Name, translated.RemoveRange(spellings).Add(cell, code)) };
    }

    private string SubjectOf(string cell) => $"{variable.Name}:{cell}";

    /// <returns>The code as the study spells it; null for a missing value.</returns>
    private string? RequireCode(string cell, string answer)
    {
        if (codes.FirstOrDefault(code => CodeNormaliser.KeyOf(code) == CodeNormaliser.KeyOf(answer)) is { } known)
            return known;
        if (answer == PilotInterview.None)
            return null;
        if (codes.IsEmpty && IsNumber(answer))
            return answer;

        var allowed = codes.IsEmpty ? ["a number"] : codes;
        throw answers.Refuse(SubjectOf(cell), $"Invalid value: --match {SubjectOf(cell)}={answer}.",
            $"Write one of these behind the equals sign: {string.Join(", ", allowed.Append(PilotInterview.None))}.");
    }
}
