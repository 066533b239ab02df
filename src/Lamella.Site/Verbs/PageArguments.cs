using System.CommandLine;

namespace Lamella.Site;

/// <summary>The options of commands that write the page of cases.</summary>
internal sealed class PageArguments
{
    internal const int UsualCases = 30;

    private readonly Option<int> cases = new("--cases")
    {
        Description = "Number of patients to show.",
        DefaultValueFactory = _ => UsualCases,
    };

    private readonly Option<string[]> chosen = new("--case")
    {
        Description = "A patient who must be shown, at the scanner's full resolution. Can be repeated.",
    };

    private readonly Option<string?> without = new("--without")
    {
        Description = "Folder of QuPath GeoJSON files, named like the slides. Results are also given without these regions, and with "
            + "them alone.",
    };

    private readonly Option<string[]> beside = new("--beside")
    {
        Description = "Folder of another model with its passport, to show side by side. Can be repeated.",
    };

    private readonly Option<string?> explained = new("--class") { Description = "The class to explain, if the model has more than two." };

    public void AddTo(Command command)
    {
        cases.Validators.Add(result =>
        {
            if (result.Tokens.Count > 0 && (!int.TryParse(result.Tokens[0].Value, out var count) || count < 1))
                result.AddError("--cases must be a whole number from 1.");
        });
        without.Validators.Add(result =>
        {
            if (result.Tokens is [{ Value: var folder }] && !Directory.Exists(folder))
                result.AddError($"--without needs a folder of GeoJSON files, and '{folder}' is not a folder.");
        });
        foreach (var option in new Option[] { cases, chosen, without, beside, explained })
            command.Add(option);
    }

    /// <summary>Reads the options, with paths in full.</summary>
    public (int Cases, string? Regions, PageChoices Choices) Read(ParseResult parsed) =>
        (parsed.GetValue(cases), parsed.GetValue(without) is { } regions ? Path.GetFullPath(regions) : null, new PageChoices
        {
            Patients = [.. parsed.GetValue(chosen) ?? []],
            Class = parsed.GetValue(explained),
            Passports = [.. (parsed.GetValue(beside) ?? []).Select(ResultsPassport.Find).Select(Path.GetFullPath)],
        });
}
