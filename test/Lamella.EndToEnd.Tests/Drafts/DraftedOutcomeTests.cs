namespace Lamella.EndToEnd.Tests;

/// <summary>Options say once what an outcome means, and the draft then needs no edit.</summary>
public sealed class DraftedOutcomeTests : FolderTests
{
    private static readonly string[] Types = ["clear", "clear", "clear", "papillary", "papillary", "chromophobe", "clear", "mixed"];

    private readonly DraftedStudy study;

    public DraftedOutcomeTests()
    {
        File.WriteAllLines(PathOf("table.csv"), Enumerable.Range(0, 240).Select(i =>
                $"p{i},h{i % 3},{40 + (i * 7 % 31)},{Types[i % 8]},{(Types[i % 8] == "mixed" ? "rare" : "usual")},{1 + (i * 11 % 53)},"
                + $"{(i % 4 == 0 ? "0.0" : "1.0")},{(i % 4 == 0 ? "no" : "yes")}")
            .Prepend("id,hospital,age,histology,group,months,flag,lost"));
        study = new DraftedStudy(Cli.Commands.All, PathOf("study.yaml"), Folder);
    }

    [Theory]
    [InlineData("--include histology=clear,papillary", "papillary")]
    [InlineData("--include histology=clear,papillary --positive CLEAR", "clear")]
    [InlineData("--positive papillary,chromophobe", "chromophobe papillary")]
    public void Two_classes_follow_from_the_criteria_or_from_the_positive_codes(string options, string positive)
    {
        var task = Assert.IsType<BinaryTask>(Draft("--outcome histology " + options).Task);

        Assert.Equal(positive, string.Join(' ', (task.AlsoPositive ?? []).Prepend(task.Positive)));
    }

    [Theory]
    [InlineData("histology=clear,papillary,chromophobe")]
    [InlineData("group=usual")]
    public void Classes_that_the_criteria_empty_are_no_classes(string criterion) => Assert.Equal(["chromophobe", "clear", "papillary"],
        Assert.IsType<MulticlassTask>(Draft($"--outcome histology --include {criterion}").Task).Classes);

    [Theory]
    [InlineData("--censored flag", 20)]
    [InlineData("--censored lost", 20)]
    [InlineData("--event flag", 60)]
    public void A_column_that_means_censored_is_reversed_at_every_hospital(string option, int events)
    {
        var protocol = Draft("--time months " + option);

        var loaded = Study.Load(study.File, Folder);
        Assert.All(protocol.Sites, site => Assert.Equal(events,
            new SiteDataLoader(protocol, site, loaded.Sites[site.Id]).ReadCohort(42).Patients.Count(p => p.OutcomeValue == 1)));
    }

    [Theory]
    [InlineData("H2", "h0 h1")]
    [InlineData("h0,h2", "h1")]
    [InlineData("h0 h2", "h1")]
    public void The_draft_fits_the_hospitals_that_are_not_held_out(string external, string training)
    {
        var protocol = Draft($"--outcome lost --external {external}");

        Assert.Equal((3, training), (protocol.Sites.Length, string.Join(' ', protocol.MainSites)));
        Assert.NotNull(protocol.SecureAggregation);
    }

    [Theory]
    [InlineData("--outcome lost --external h3", "h0, h1, h2")]
    [InlineData("--outcome lost --external h0 h1 h2", "Name fewer")]
    [InlineData("--outcome histology --positive ductal", "chromophobe, clear, mixed, papillary")]
    [InlineData("--outcome histology --include histology=clear,mixed --positive clear mixed", "but not all")]
    [InlineData("--outcome histology --include histology=clear", "Widen --include")]
    [InlineData("--outcome age --positive 50", "Leave it out")]
    [InlineData("--time months --event flag --censored flag", "Leave out --event")]
    public void Options_that_contradict_the_table_are_refused(string options, string remedy) =>
        Assert.Contains(remedy, Assert.ThrowsCode(ErrorCodes.UsageWrong, () => Draft(options)).Remedy);

    private StudyProtocol Draft(string options)
    {
        study.Draft(["--table", PathOf("table.csv"), "--site", "hospital", .. options.Split(' ')]);
        var check = study.Check();
        Assert.True(check.Exit == 0, check.Output);
        return ProtocolReader.ReadOrThrow(study.File);
    }
}
