namespace Lamella.EndToEnd.Tests;

/// <summary>Tests of what a draft makes of a table that the test writes: 240 patients at three hospitals.</summary>
public abstract class TableDraftTests : DraftTests
{
    protected const int Rows = 240;

    private RandomStream random = new(7, "", "table-draft", 0);

    internal DraftedStudy Drafted => field ??= Create();

    protected StudyProtocol Protocol => ProtocolReader.ReadOrThrow(Drafted.File);

    protected double[] Draw(Func<double, double> of) => [.. Enumerable.Range(0, Rows).Select(_ => of(random.NextDouble()))];

    /// <summary>Writes a table with ids, hospitals, ages and further columns, and returns its path.</summary>
    protected string Write(params (string Name, Func<int, object> Cell)[] columns) => WriteAs("table.csv",
        [.. new (string Name, Func<int, object> Cell)[] { ("patient", i => $"p{i}"), ("hospital", i => $"h{i % 3}"),
            ("age", i => 40 + (i * 7 % 41)) }
            .ExceptBy(columns.Select(c => c.Name), c => c.Name), .. columns]);

    protected string WriteAs(string file, params (string Name, Func<int, object> Cell)[] columns)
    {
        File.WriteAllLines(PathOf(file), Enumerable.Range(0, Rows).Select(i => string.Join('\t', columns.Select(c => c.Cell(i))))
            .Prepend(string.Join('\t', columns.Select(c => c.Name))));
        return PathOf(file);
    }

    protected string DraftFrom(string table, string options = "") =>
        Drafted.Draft(["--table", table, "--site", "hospital", "--force", .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);

    /// <summary>Gets what a draft without predictors says of the columns.</summary>
    protected string ListColumns(string table, string options = "")
    {
        string[] words = ["study", "new", "--table", table, "--site", "hospital"];
        return Assert.ThrowsCode(ErrorCodes.UsageWrong,
            () => Drafted.Run([.. words, .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries)])).Remedy;
    }

    protected string MapOf(string site) => PathOf("small", site + ".map.yaml");

    internal Cohort CohortOf(string site) => CohortReader.Read(Protocol, new SiteId(site), MapReader.ReadOrThrow(MapOf(site)), Folder, 42);

    /// <summary>Gets a predictor of the patient in a row, as the hospital reads it.</summary>
    protected double ValueOf(string variable, int row) =>
        CohortOf($"h{row % 3}").Patients.Single(p => p.Id == $"p{row}").Values[Protocol.Inputs.Clinical.IndexOf(variable)];

    protected static object Outcome(int row) => row * 13 % 7 < 3 ? "yes" : "no";
}
