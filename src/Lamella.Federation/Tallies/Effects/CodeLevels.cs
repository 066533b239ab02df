namespace Lamella.Federation;

/// <summary>A variable as ratios and subgroups read it. Merged codes are one level, which has the place of the first of them.</summary>
internal sealed class CodeLevels
{
    /// <summary>The indices of each level's codes.</summary>
    private readonly List<List<int>> levels;

    /// <param name="mergers">Those of other variables are ignored.</param>
    public CodeLevels(Variable variable, IEnumerable<CodeMerger> mergers)
    {
        Mergers = [.. mergers.Where(merger => merger.Variable == variable.Name)];
        var codes = variable.Codes;
        string NameLevel(string code) => Mergers.FirstOrDefault(merger => merger.Codes.Contains(code))?.Codes[0] ?? code;
        levels = [.. Enumerable.Range(0, codes.Length).GroupBy(code => NameLevel(codes[code])).Select(level => level.ToList())];
        Variable = variable with { Codes = [.. levels.Select(level => string.Join('/', level.Select(code => codes[code])))] };
    }

    /// <summary>Gets the variable with one code for each level, such as "III/IV".</summary>
    public Variable Variable { get; }

    public ImmutableArray<CodeMerger> Mergers { get; }

    public int Terms => ClinicalTerms.List(Variable).Count();

    public static CodeLevels Of(StudyProtocol protocol, string name) =>
        new(protocol.Dictionary.First(variable => variable.Name == name), protocol.Analyses!.MergeCodes ?? []);

    /// <summary>Turns the index of a code into that of its level. Numbers and missing values stay.</summary>
    public double Convert(double value) =>
        Mergers.IsEmpty || double.IsNaN(value) ? value : levels.FindIndex(level => level.Contains((int)value));
}
