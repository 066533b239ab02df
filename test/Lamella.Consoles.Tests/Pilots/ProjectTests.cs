namespace Lamella.Consoles.Tests;

/// <summary>Tests of a pilot's project on made-up features. An even patient responds, which her first feature shows.</summary>
public abstract class ProjectTests : FolderTests
{
    protected const int Patients = 40;

    private const int Tiles = 4, Dimension = 6;

    protected string Pilot => PathOf("pilot");

    protected string Table => PathOf("table.csv");

    protected static string IdOf(int patient) => $"K-{patient:000}";

    protected static string Answer(bool isTrue) => isTrue ? "yes" : "no";

    protected static string DescribePatient(int patient) => $"{IdOf(patient)},{40 + (patient * 7 % 31)},{Answer(patient % 2 == 0)}";

    protected static void WriteTable(string file, string header, IEnumerable<int> patients, Func<int, string> row) =>
        File.WriteAllLines(file, patients.Select(row).Prepend(header));

    protected static List<Dictionary<string, string>> ReadRows(string file)
    {
        var lines = File.ReadLines(file).Select(line => line.Split(',')).ToList();
        return [.. lines.Skip(1).Select(cells => lines[0].Zip(cells).ToDictionary())];
    }

    protected static JsonElement ReadFigure(string folder, string kind)
    {
        var findings = JsonElement.Parse(ReadExact(folder, "findings.json"));
        return findings.GetProperty("figures").EnumerateArray().First(figure => $"{figure.GetProperty("kind")}" == kind);
    }

    protected static string ReadReport(string folder) => ReadExact(folder, "report.html");

    /// <summary>Reads the members' version of a file of the results. A study without public files has only one version.</summary>
    protected static string ReadExact(string folder, string name)
    {
        var ofMembers = Path.Combine(folder, "results", $"members-{name}");
        return File.ReadAllText(File.Exists(ofMembers) ? ofMembers : Path.Combine(folder, "results", name));
    }

    /// <param name="typed">The answers of a person, one on each line; null for a script.</param>
    /// <returns>What it printed, and its error.</returns>
    protected static async Task<string> RunAsync(string? typed, params string[] words)
    {
        using var output = new StringWriter();
        using var person = typed is null ? null : new StringReader(typed);
        System.CommandLine.RootCommand verbs = [PilotVerb.Create(person), ValidateVerb.Create(person), PredictVerb.Create()];
        await CommandRunner.RunAsync(verbs, [.. words, "--unconfined"], output, output, CancellationToken.None);
        return output.ToString();
    }

    /// <summary>Runs a pilot that must succeed.</summary>
    protected async Task<string> RunPilotAsync(string features, params string[] options)
    {
        var output = await RunAsync(typed: null, ["pilot", PathOf(features), Table, "--out", Pilot, .. options]);
        Assert.True(output.Contains("For new patients"), output);
        return output;
    }

    /// <summary>Writes a table and its features, and runs the first study.</summary>
    protected async Task RunFirstStudyAsync()
    {
        WriteTable(Table, "patient,age,response", Enumerable.Range(0, Patients), DescribePatient);
        WriteBags("features", Enumerable.Range(0, Patients));
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age");
    }

    /// <param name="encoder">Encoders differ in their noise.</param>
    /// <param name="name">Names a patient's file; null for her id.</param>
    /// <param name="shift">What is added to all features.</param>
    protected void WriteBags(string folder, IEnumerable<int> patients, ulong encoder = 1, Func<int, string>? name = null, float shift = 0)
    {
        foreach (var patient in patients)
        {
            var random = new RandomStream(encoder, "", "features", (ulong)patient);
            float Draw(int place) => shift + (float)random.NextGaussian() + (place % Dimension == 0 && patient % 2 == 0 ? 1.5f : 0);
            var file = PathOf(folder, $"{(name ?? IdOf)(patient)}.npy");
            NpyFile.Write(file, Dimension, [.. Enumerable.Range(0, Tiles * Dimension).Select(Draw)]);
        }
    }
}
