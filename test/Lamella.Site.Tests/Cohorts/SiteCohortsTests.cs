namespace Lamella.Site.Tests;

public sealed class SiteCohortsTests : FolderTests
{
    private const string Study = "1111111111111111111111111111111111111111111111111111111111111111";
    private static readonly DateTimeOffset Now = new(2026, 3, 1, 8, 0, 0, TimeSpan.Zero);

    private readonly SiteFolder folder;
    private readonly TestCohorts cohorts;

    public SiteCohortsTests()
    {
        folder = new SiteFolder(PathOf("site"));
        cohorts = new TestCohorts(folder);
        Write("table.csv", "id;age\n007;61\n008;55\n");
        Write("map.yaml", "tables:\n  - {file: table.csv, patient: id}\nbags: bags\n");
        Write("bags/007.h5", "one");
    }

    [Fact]
    public void A_cohort_is_kept_with_paths_in_full_and_its_map_as_it_was()
    {
        Add();
        Write("map.yaml", "nothing that is a map");
        var map = cohorts.Require("all").ToMap();
        Assert.Equal((PathOf("table.csv"), PathOf("bags")), (map.Tables[0].File, map.Bags));
    }

    [Fact]
    public void The_fingerprint_is_that_of_the_data_wherever_they_lie()
    {
        var before = cohorts.Fingerprint(Add());
        Directory.CreateDirectory(PathOf("moved"));
        foreach (var name in new[] { "table.csv", "map.yaml", "bags" })
            Directory.Move(PathOf(name), PathOf("moved/" + name));
        Assert.ThrowsCode(ErrorCodes.CohortChanged, () => cohorts.Fingerprint(cohorts.Require("all")));
        Assert.Equal(before, cohorts.Fingerprint(cohorts.Add("all", PathOf("moved/map.yaml"), PathOf("moved"), null, null, Now)));
    }

    [Theory]
    [InlineData("table.csv", "id;age\n007;62\n008;55\n")]
    [InlineData("bags/009.h5", "another")]
    [InlineData("bags/007.h5", "longer")]
    public void What_an_approval_was_not_given_for_is_not_worked_with(string file, string content)
    {
        Add();
        var bindings = cohorts;
        bindings.Bind(Study, "all");
        Assert.Equal("all", bindings.Of(Study).Name);
        Write(file, content);
        Assert.ThrowsCode(ErrorCodes.CohortChanged, () => bindings.Of(Study));
        bindings.Bind(Study, "all");
        Assert.Equal("all", bindings.Of(Study).Name);
    }

    [Fact]
    public void Two_hospitals_with_the_same_files_have_fingerprints_that_nobody_can_compare()
    {
        var other = new TestCohorts(new SiteFolder(PathOf("other")));
        Assert.NotEqual(cohorts.Fingerprint(Add()),
            other.Fingerprint(other.Add("all", PathOf("map.yaml"), Folder, null, null, Now)));
    }

    [Fact]
    public void A_patient_who_is_left_out_changes_what_is_read_and_not_what_was_approved()
    {
        var before = Add();
        var bindings = cohorts;
        bindings.Bind(Study, "all");
        cohorts.Exclude("all", new CohortExclusion("007", "Dr North", "consent withdrawn", Now));
        var after = bindings.Of(Study);
        Assert.Equal(["007"], after.ToMap().Without);
        Assert.Equal(cohorts.Fingerprint(before), cohorts.Fingerprint(after));
        Assert.Equal(["007"], Add().ToMap().Without);
    }

    [Theory]
    [InlineData("7")]
    [InlineData("008")]
    public void An_id_that_no_row_has_or_that_is_out_already_is_told(string patient)
    {
        Add();
        cohorts.Exclude("all", new CohortExclusion("008", "Dr North", "consent withdrawn", Now));
        Assert.ThrowsCode(ErrorCodes.RequestRefused, () => cohorts.Exclude("all", new CohortExclusion(patient, "Dr South", "", Now)));
        Assert.Single(cohorts.Require("all").Exclusions);
    }

    [Fact]
    public void A_patient_is_left_out_of_a_cohort_too_whose_share_does_not_answer_at_that_moment()
    {
        Add();
        Directory.CreateDirectory(PathOf("elsewhere"));
        Write("elsewhere/table.csv", "id;age\n007;61\n");
        cohorts.Add("share", PathOf("map.yaml"), Folder, PathOf("elsewhere", "table.csv"), null, Now);
        Directory.Move(PathOf("elsewhere"), PathOf("away"));
        cohorts.Exclude("all", new CohortExclusion("007", "Dr North", "consent withdrawn", Now));
        Directory.Move(PathOf("away"), PathOf("elsewhere"));
        Assert.Equal(["007"], cohorts.Require("share").ToMap().Without);
    }

    [Fact]
    public void Nobody_is_left_out_of_a_cohort_that_cannot_be_read_without_knowing_the_id()
    {
        Add();
        File.Delete(PathOf("table.csv"));
        Assert.ThrowsCode(ErrorCodes.CohortChanged, () => cohorts.Exclude("all", new CohortExclusion("7", "Dr North", "", Now)));
        Assert.Empty(cohorts.Require("all").Exclusions);
    }

    [Fact]
    public void Table_and_store_of_the_command_take_the_place_of_the_maps()
    {
        Write("elsewhere.csv", "id;age\n001;1\n");
        Write("store/contract.json", "{}");
        var map = cohorts.Add("all", PathOf("map.yaml"), Folder, PathOf("elsewhere.csv"), PathOf("bags"), Now).ToMap();
        Assert.Equal((PathOf("elsewhere.csv"), PathOf("bags")), (map.Tables[0].File, map.Bags));
        Write("store/slides.csv", "slide,patient\n");
        Directory.CreateDirectory(PathOf("store/bags"));
        map = cohorts.Add("all", PathOf("map.yaml"), Folder, null, PathOf("store"), Now).ToMap();
        Assert.Equal((PathOf("store/bags"), PathOf("store/slides.csv")), (map.Bags, map.Slides!.File));
    }

    [Fact]
    public void Two_who_leave_out_patients_at_once_are_told_and_nobody_is_lost()
    {
        Add();
        using (new FileStream(Path.Combine(folder.Cohorts, ".lock"), FileMode.Open, FileAccess.ReadWrite, FileShare.None))
            Assert.ThrowsCode(ErrorCodes.RequestRefused, () => cohorts.Exclude("all", new CohortExclusion("007", "Dr North", "", Now)));
        cohorts.Exclude("all", new CohortExclusion("007", "Dr North", "", Now));
        cohorts.Exclude("all", new CohortExclusion("008", "Dr North", "", Now));
        Assert.Equal(2, cohorts.Require("all").Exclusions.Length);
        Assert.Empty(cohorts.FindContaining("007"));
    }

    [Theory]
    [InlineData("../identity/key")]
    [InlineData("All patients")]
    [InlineData("")]
    public void A_name_is_no_path(string name) =>
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => cohorts.Find(name));

    [Fact]
    public void A_cohort_that_is_not_there_is_asked_for_by_its_nearest_name()
    {
        Add();
        Assert.Contains("all", Assert.Throws<LamellaException>(() => cohorts.Require("al")).Fault);
    }

    private SiteCohort Add() => cohorts.Add("all", PathOf("map.yaml"), Folder, null, null, Now);

    private void Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(name))!);
        File.WriteAllText(PathOf(name), text);
    }

    [Fact]
    public void An_invalid_map_does_not_replace_the_cohort()
    {
        var before = cohorts.Fingerprint(Add());
        Write("map.yaml", "tables:\n  - {file: table.csv, patient: id}\nbags: bags\n  convert: {age: {divideBy: 12}}\n");

        Assert.Throws<LamellaException>(Add);
        Assert.Equal(before, cohorts.Fingerprint(cohorts.Require("all")));
    }
}
