namespace Lamella.EndToEnd.Tests;

/// <summary>A script that drafts a study and reads its results keeps working.</summary>
public sealed class ResultFileTests : DraftTests
{
    private const string Records = "test/Lamella.EndToEnd.Tests/Drafts/ResultFiles";

    private string Results => PathOf("results");

    [Theory]
    [InlineData("binary", "--outcome response")]
    [InlineData("multiclass", "--outcome subtype")]
    [InlineData("regression", "--outcome size")]
    [InlineData("survival", "--event death --time months")]
    public void A_fresh_draft_keeps_its_files_and_the_place_of_each_column(string record, string options)
    {
        Simulate(DraftTable(options));

        RecordedLines.Compare($"{Records}/{record}.txt", DescribeResults());
    }

    [Fact]
    [Trait("Tier", "long")]
    public void A_draft_with_slides_keeps_the_files_of_each_model()
    {
        Simulate(Draft(WithSlides(4, 80, 80, 80)), [.. ShortNetwork, "primary=regression"]);

        RecordedLines.Compare($"{Records}/slides.txt", DescribeResults());
    }

    [Fact]
    public void A_private_draft_keeps_its_files()
    {
        Simulate(DraftTable("--outcome response"), "privacy.epsilon=5");

        RecordedLines.Compare($"{Records}/private.txt", DescribeResults());
    }

    private DraftedStudy DraftTable(string options)
    {
        var rows = Enumerable.Range(0, 360).Select(WritePatient);
        File.WriteAllLines(PathOf("table.csv"), rows.Prepend("patient,hospital,age,response,subtype,size,months,death"));
        var study = Create();
        study.Draft(["--table", PathOf("table.csv"), "--site", "hospital", .. options.Split(' ')]);
        return study;
    }

    /// <summary>Remainders by different primes serve as independent values.</summary>
    private static string WritePatient(int number)
    {
        var age = 40 + (number * 7 % 41);
        var response = age + (number * 11 % 53) > 86 ? "yes" : "no";
        var subtype = "abc"[number % 17 % 3];
        var size = age + (number * 5 % 37);
        var months = 90 - age + (number * 13 % 59);
        var death = number % 7 < 3 ? 1 : 0;
        return $"P{number},h{number % 3},{age},{response},{subtype},{size},{months},{death}";
    }

    private void Simulate(DraftedStudy study, params string[] settings) => AssertPasses(
        study.Run(["simulate", study.File, "--data", Folder, "--out", Results, "--set", "reporting.bootstrap=20", .. settings]));

    /// <summary>
    /// Lists each file, and each column with its number. So a new last column adds a line, and any other takes recorded lines away.
    /// </summary>
    private IEnumerable<string> DescribeResults()
    {
        foreach (var file in Directory.EnumerateFiles(Results, "*", SearchOption.AllDirectories))
        {
            var name = Path.GetRelativePath(Results, file).Replace('\\', '/');
            if (name.Split('/').Contains("state"))
                continue;
            yield return name;
            if (Path.GetExtension(name) != ".csv")
                continue;
            foreach (var (index, column) in File.ReadLines(file).First().Split(',').Index())
                yield return $"{name} {index + 1:00} {column}".TrimEnd();
        }
    }
}
