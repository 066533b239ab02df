namespace Lamella.Consoles.Tests;

/// <summary>Tests of <c>pilot</c> with painted slides, and a workbook that has a title, a legend, units in its cells and a gap.</summary>
public abstract class PilotTests : FolderTests
{
    protected string Slides => PathOf("slides");

    protected string Table => PathOf("Patients 2026.xlsx");

    protected string Output => PathOf("slides", "pilot");

    protected static string SlideOf(int patient) => $"H26-{patient:000}.tif";

    protected void WriteTable(int patients, Func<int, object>? outcome = null)
    {
        object[] Row(int i) => [$"P{i:000}", SlideOf(i), i == 3 ? "n/a" : 35 + (i * 7 % 40), $"{10 + (i * 11 % 50)} %",
            outcome?.Invoke(i) ?? (i % 2 == 0 ? "good" : "poor")];
        object[][] head = [["Biopsies of 2026"], [], ["Pat-Nr", "Scan", "Age", "Ki67", "Result"]];
        WorkbookFile.Write(Table, ("Legend", [["Exported by hand"]]), ("Data", [.. head, .. Enumerable.Range(1, patients).Select(Row)]));
    }

    /// <summary>Writes files that only have the names of slides, which suffices for all that comes before the extraction.</summary>
    protected void WriteEmptySlides(int count)
    {
        Directory.CreateDirectory(Slides);
        for (var patient = 1; patient <= count; patient++)
            File.WriteAllText(Path.Combine(Slides, SlideOf(patient)), "");
    }

    /// <param name="typed">The answers of a person, one on each line; null for a script.</param>
    protected async Task<(int Exit, string Output)> RunAsync(string? typed, params string[] options)
    {
        using var output = new StringWriter();
        var exit = await StartAsync(typed, output, options, CancellationToken.None);
        return (exit, output.ToString());
    }

    protected async Task<int> StartAsync(string? typed, TextWriter output, string[] options, CancellationToken stop)
    {
        using var person = typed is null ? null : new StringReader(typed);
        string[] words = ["pilot", Slides, Table, "--out", Output, .. ConfinedWorker.HasSandbox ? options : ["--unconfined", .. options]];
        return await CommandRunner.RunAsync([PilotVerb.Create(person)], words, output, output, stop);
    }

    protected StudyProtocol ReadProtocol() => ProtocolReader.ReadOrThrow(Path.Combine(Output, "study.yaml"));
}
