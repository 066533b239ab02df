using System.CommandLine;
using System.CommandLine.Parsing;

namespace Lamella.Cli.Tests;

public sealed class StudyVerbTests : FolderTests
{
    [Fact]
    public void A_drafted_study_is_accepted_by_check_with_its_data()
    {
        WriteTable("id,age,grade,relapse,hospital", 40, i =>
            $"0{i},{40 + i},{(i % 5 == 0 ? "NA" : $"G{1 + (i / 2 % 3)}")},"
                + $"{(i % 3 == 0 ? "yes" : "no")},{(i % 2 == 0 ? "North" : "South")}");

        var (made, text) = Run("new", "--table", PathOf("data", "patients.csv"), "--out", PathOf("mine.yaml"), "--site",
            "hospital");
        Assert.Equal(0, made);
        Assert.Contains("study check", text);

        // Title and question are the author's to write.
        Assert.Equal(1, Run("check", PathOf("mine.yaml")).Code);
        WriteTitle();
        var (code, report) = Run("check", PathOf("mine.yaml"), "--data", PathOf("data"));
        Assert.Equal(0, code);
        Assert.Contains("north", report);
        Assert.Contains("missing", report);

        Assert.ThrowsCode(ErrorCodes.OutputNotEmpty,
            () => Run("new", "--table", PathOf("data", "patients.csv"), "--out", PathOf("mine.yaml")));
        Assert.Equal(0, Run("new", "--table", PathOf("data", "patients.csv"), "--out", PathOf("mine.yaml"), "--force").Code);
    }

    [Fact]
    public void A_study_of_three_hospitals_with_a_table_each_is_drafted_at_once()
    {
        foreach (var (site, grade) in new[] { ("north", "1"), ("south", "1.0"), ("west", "\" 1\"") })
            WriteTable("id,age,grade,outcome", 40, i => $"{site}{i},{40 + i},{(i % 2 == 0 ? grade : "2")},{i % 3 / 2}", site);
        string[] tables = [.. new[] { "north", "south", "west" }.Select(s => PathOf("data", s, "patients.csv"))];

        Run(["new", "--table", .. tables, "--out", PathOf("mine.yaml")]);
        WriteTitle();

        var (code, report) = Run("check", PathOf("mine.yaml"), "--data", PathOf("data"));
        Assert.True(code == 0, report);
    }

    [Fact]
    public void The_command_that_a_draft_ends_with_runs_as_printed_also_with_spaces_in_paths()
    {
        WriteTable("id,age,outcome", 40, i => $"{i},{40 + i},{i % 3 / 2}", "our hospital");

        var (_, text) = Run("new", "--table", PathOf("data", "our hospital", "patients.csv"), "--out", PathOf("my study.yaml"));
        WriteTitle("my study.yaml");

        var command = text.Split("./lamella study ")[1].Trim();
        var (code, report) = Run([.. CommandLineParser.SplitCommandLine(command.Replace('\'', '"'))]);
        Assert.True(code == 0, report);
    }

    [Fact]
    public void A_printed_draft_says_how_its_maps_are_written()
    {
        WriteTable("id,age,outcome", 40, i => $"{i},{40 + i},{i % 3 / 2}");
        using var output = new StringWriter();
        using var notes = new StringWriter();

        StudyVerb.Create(StudyDraftVerbs.All()).Parse(["new", "--table", PathOf("data", "patients.csv"), "--predictors", "age"])
            .Invoke(new InvocationConfiguration { Output = output, Error = notes });

        Assert.Equal(["title", "question"], ProtocolReader.Read(output.ToString()).Faults.Select(f => f.Path));
        Assert.Contains("--out study.yaml", notes.ToString());
    }

    [Fact]
    public void A_draft_names_the_files_that_it_would_replace_and_leaves_others_alone()
    {
        WriteTable("id,age,outcome", 40, i => $"{i},{40 + i},{i % 3 / 2}");
        string[] command = ["new", "--table", PathOf("data", "patients.csv"), "--out", PathOf("mine.yaml")];
        Directory.CreateDirectory(PathOf("mine"));
        File.WriteAllText(PathOf("mine", "notes.txt"), "");

        Assert.Equal(0, Run(command).Code);
        File.Delete(PathOf("mine.yaml"));
        var refused = Assert.ThrowsCode(ErrorCodes.OutputNotEmpty, () => Run(command));
        Assert.Contains(PathOf("mine", "site-1.map.yaml"), refused.Message);
        Assert.DoesNotContain("notes.txt", refused.Message);
        Assert.False(File.Exists(PathOf("mine.yaml")));
    }

    [Theory]
    [InlineData("import a.csv", 0)]
    [InlineData("import --table a.csv", 0)]
    [InlineData("import", 1)]
    [InlineData("import a.csv --table b.csv", 1)]
    public void Importing_bags_takes_one_table_with_or_without_its_flag(string command, int errors) =>
        Assert.Equal(errors, BagsVerb.Create().Parse(command + " --out bags").Errors.Count);

    [Fact]
    public void What_importing_bags_writes_about_them_is_no_predictor()
    {
        File.WriteAllText(PathOf("instances.csv"),
            string.Join('\n', Enumerable.Range(0, 60).Select(i => $"{i / 3 % 2},bag{i / 3},{i},{i * 2}")));
        Assert.Equal(0,
            BagsVerb.Create().Parse(["import", PathOf("instances.csv"), "--out", PathOf("data")]).Invoke());

        Run("new", "--table", PathOf("data", "patients.csv"), "--bags", PathOf("data"), "--out", PathOf("mine.yaml"));
        WriteTitle();

        var protocol = ProtocolReader.ReadOrThrow(PathOf("mine.yaml"), []);
        Assert.Empty(protocol.Inputs.Clinical);
        Assert.Equal(2, protocol.Inputs.Bags!.Dimension);
    }

    [Fact]
    public void Check_says_every_fault_of_a_protocol_and_ends_with_1()
    {
        WriteTable("id,age,relapse", 40, i => $"{i},{40 + i},{(i % 3 == 0 ? "yes" : "no")}");
        Run("new", "--table", PathOf("data", "patients.csv"), "--out", PathOf("mine.yaml"));
        WriteTitle();

        var (code, report) = Run("check", PathOf("mine.yaml"), "--set", "training.rounds=0", "training.batch=0");

        Assert.Equal(1, code);
        Assert.Contains("mine.yaml: 2 ", report);
        Assert.Contains("training.rounds", report);
    }

    [Fact]
    public void Check_goes_on_to_the_next_site_when_one_has_a_fault()
    {
        WriteTable("id,age,relapse,hospital", 40, i => $"{i},{40 + i},{(i % 3 == 0 ? "yes" : "no")},{(i % 2 == 0 ? "a" : "b")}");
        Run("new", "--table", PathOf("data", "patients.csv"), "--out", PathOf("mine.yaml"), "--site", "hospital");
        File.WriteAllText(PathOf("mine", "a.map.yaml"), "tables: []");
        WriteTitle();

        var (code, report) = Run("check", PathOf("mine.yaml"), "--data", PathOf("data"));

        Assert.Equal(1, code);
        Assert.Contains(ErrorCodes.MapInvalid, report);
        Assert.Contains("20 of 40", report);
    }

    [Fact]
    public void Check_warns_first_and_keeps_a_long_table_for_verbose()
    {
        WriteTable("id,age,drug,pcr,hospital", 600, i => $"{i},{40 + (i % 37)},d{i / 300}{i % 7},{i % 2},h{i / 20}");
        Run("new", "--table", PathOf("data", "patients.csv"), "--site", "hospital", "--out", PathOf("mine.yaml"));
        WriteTitle();
        string[] check = ["check", PathOf("mine.yaml"), "--data", PathOf("data")];

        var (_, report) = Run(check);

        Assert.Contains("drug: sites share no code", report);
        Assert.DoesNotMatch(@"d\d\d: d\d\d|median", report);
        Assert.Contains("600 patients (1: 300, 0: 300)", report);
        Assert.Contains("median", Run([.. check, "--verbose"]).Output);
    }

    [Fact]
    public void Schema_is_printed_or_written()
    {
        Assert.Equal((0, ProtocolSchema.Generate()), Run("schema"));
        Run("schema", "--out", PathOf("schema.json"));
        Assert.Equal(ProtocolSchema.Generate(), File.ReadAllText(PathOf("schema.json")));
    }

    [Theory]
    [InlineData("tcga-brca")]
    [InlineData("camelyon16")]
    [InlineData("camelyon16-small")]
    [Trait("Tier", "long")]
    public void Samples_are_accepted_with_the_real_data(string study)
    {
        var real = study == "tcga-brca" ? SharedData.RequireTcgaBrca() : SharedData.RequireCamelyon();

        var (code, report) = Run("check", Path.Combine(SharedData.RepositoryRoot, "samples", study + ".yaml"), "--data", real);

        Assert.True(code == 0, report);
    }

    [Theory]
    [InlineData("tabular/flamby/fed_tcga_brca/brca.csv", "pid", "E")]
    [InlineData("tabular/camelyon16_slide_features.csv", "slide", "label")]
    public void No_measurement_of_a_real_table_is_taken_for_an_id(string table, string id, string outcome)
    {
        var real = SharedData.Require(table.Split('/'));

        var offers = Worker.StudyDrafter.ListColumns(TableOptions.None with { Tables = [real], Patients = [id], Outcome = outcome });

        Assert.DoesNotContain(offers, offer => offer.Objection?.Contains("identify patients") is true);
    }

    private static string[] WithoutOutput(string[] options) =>
        options.IndexOf("--out") is >= 0 and var place ? [.. options[..place], .. options[(place + 2)..]] : options;

    /// <summary>Runs a verb. A draft takes all candidates, unless it names its predictors.</summary>
    private static (int Code, string Output) Run(params string[] args)
    {
        if (args is ["new", .. var options] && !options.Contains("--predictors"))
            args = [.. args, .. PastedDraft.AskForCandidates(Commands.All(), WithoutOutput(options))];

        using var output = new StringWriter();
        var code = StudyVerb.Create(StudyDraftVerbs.All()).Parse(args)
            .Invoke(new InvocationConfiguration { Output = output, EnableDefaultExceptionHandler = false });
        return (code, output.ToString());
    }

    /// <summary>What the author of a draft does first.</summary>
    private void WriteTitle(string study = "mine.yaml") => File.WriteAllLines(
        PathOf(study),
        File.ReadAllLines(PathOf(study)).Select(line => line.StartsWith("title:", StringComparison.Ordinal) ? "title: A study"
            : line.StartsWith("question:", StringComparison.Ordinal) ? "question: Why?" : line));

    private void WriteTable(string header, int rows, Func<int, string> row, string site = "")
    {
        Directory.CreateDirectory(PathOf("data", site));
        File.WriteAllText(PathOf("data", site, "patients.csv"),
            string.Join("\n", Enumerable.Range(0, rows).Select(row).Prepend(header)) + "\n");
    }
}
