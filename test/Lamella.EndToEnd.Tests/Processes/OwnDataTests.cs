using System.Text.RegularExpressions;

namespace Lamella.EndToEnd.Tests;

/// <summary>A hospital's table as its system exports it.</summary>
public partial class OwnDataTests
{
    [Fact]
    public async Task A_table_with_its_own_columns_codes_and_commas_reaches_finished_rounds_with_the_bytes_of_the_plain_one()
    {
        using var hospitals = new GermanTable();
        await using var consortium = new DeployedConsortium(hospitals.StudyFile, hospitals.Data) { Processes = [] };
        await consortium.BeginAsync();
        var models = await consortium.FetchAsync();
        Assert.Single(models);

        Assert.Equal(await consortium.SimulateAsync(hospitals.Plain), models);

        // What rests on a patient, and that only the totals rest on one who is in the test set.
        var touched = await DeployedConsortium.DoAsync("ledger", "show", consortium.PlaceOf("north"), "--touched-by", "050001");
        var files = 3 + ProtocolReader.ReadOrThrow(hospitals.StudyFile).Plan.Methods[0].Tally!.Rounds;
        Assert.All([$"{files} updates", "3 models", "1 run"], count => Assert.Contains(count, touched));
        Assert.DoesNotContain("who were tested", touched);
        var tested = await DeployedConsortium.DoAsync("ledger", "show", consortium.PlaceOf("north"), "--touched-by", "050003");
        Assert.Contains("No update of this hospital is based on this patient. The totals of a report count this patient", tested);
        Assert.DoesNotContain("050001", await DeployedConsortium.DoAsync("ledger", "show", consortium.PlaceOf("north"), "--json"));
    }

    [Fact]
    public async Task Ten_common_faults_of_a_table_and_its_map_are_ten_messages_of_one_check()
    {
        using var hospitals = new GermanTable();
        await using var consortium = new DeployedConsortium(hospitals.StudyFile, hospitals.Data) { Hospitals = ["north"], Processes = [] };
        await consortium.ProposeAsync();
        var home = consortium.PlaceOf("north");
        await consortium.HearOfStudyAsync("north");
        OpenPolicy.Write(Path.Combine(home, "policy.yaml"));

        var lines = File.ReadAllLines(hospitals.PathOf("export.csv"), CodePagesEncodingProvider.Instance.GetEncoding(1252)!);
        lines[0] = lines[0].Replace("Ki-67 %", "Alter");
        lines[2] += ";noch etwas";
        lines[3] = lines[3].Replace(";nein;", ";vielleicht;").Replace(";ja;", ";vielleicht;");
        lines[4] = Regex.Replace(lines[4], "^([^;]*);[^;]*;", "$1;ca. 60;");
        lines[5] = Regex.Replace(lines[5], "^([^;]*);([^;]*);[^;]*;", "$1;$2;IV;");
        var older = Regex.Replace(lines[6], "^([^;]*);[^;]*;", "$1;99,5;");
        var other = lines[9].Contains("Lernen") ? lines[9].Replace("Lernen", "Prüfen") : lines[9].Replace("Prüfen", "Lernen");
        File.WriteAllLines(hospitals.PathOf("broken.csv"), [.. lines, older, other], CodePagesEncodingProvider.Instance.GetEncoding(1252)!);
        File.WriteAllText(hospitals.PathOf("broken.yaml"), GermanTable.Map
            .Replace("age: Alter", "aeg: Alter, age: Alter")
            .Replace("3: G3", "3: III"));

        await DeployedConsortium.DoAsync("site", "cohort", "add", home, "all", "--map", hospitals.PathOf("broken.yaml"), "--table",
            hospitals.PathOf("broken.csv"));
        var (exit, output, errors) = await LamellaCommand.RunAsync("site", "check", home, "small", "--cohort", "all");
        Assert.Equal(1, exit);
        Assert.Empty(errors);
        var found = Problem().Matches(output).Select(m => m.Value.Trim()).ToList();
        Assert.True(found.Count == 10, output);
        string[] named = ["'aeg'", "'III'", "'Alter'", "line 3", "'Ki-67 %'", "'age'", "'ca. 60'", "'vielleicht'", "'IV'"];
        foreach (var word in named)
            Assert.Contains(found, f => f.Contains(word));
        Assert.DoesNotContain("0500", output);
    }

    [GeneratedRegex(@"^\s+LML[0-9]{4}: .*$", RegexOptions.Multiline)]
    private static partial Regex Problem();
}
