namespace Lamella.Site.Tests;

public sealed class SiteMasksTests : FolderTests
{
    private static readonly SiteId[] Sites = [new("north"), new("south"), new("west")];
    private static readonly Head Round = new(20, LedgerBuilder.CreateBlobName("round"));

    private readonly StudyState study;
    private readonly RunId run;

    public SiteMasksTests()
    {
        study = SampleStudy.StateOf(SampleStudy.Of("masked", Sites) with { SecureAggregation = new() });
        run = new RunId(study.Study, "fedavg", 1);
        var keys = Sites.ToImmutableSortedDictionary(s => s, s => Start(s).CreateKey(study.Study, 1));
        study = study with { Attempt = new AttemptState(1, keys, 0, "") { Keys = keys } };
    }

    private string KeyFile => Path.Combine(new SiteFolder(PathOf("north")).Studies, study.Study + ".masks");

    [Fact]
    public void A_restarted_site_keeps_its_key_and_may_send_the_same_file_again()
    {
        Start().Record(study, run, "data", new MaskedFile(Round, "a"));

        Assert.Equal(study.Attempt!.Keys[Sites[0]], Start().CreateKey(study.Study, 1));
        Start().Record(study, run, "data", new MaskedFile(Round, "a"));
        Start().Record(study, run, "data", new MaskedFile(Round with { Index = 31 }, "b"));
        Assert.NotEqual(study.Attempt.Keys[Sites[0]], Start().CreateKey(study.Study, 2));
    }

    [Theory]
    [InlineData(20, "data")]
    [InlineData(9, "data")]
    [InlineData(31, "data without a patient")]
    public void Another_file_for_a_used_context_or_other_patients_end_the_attempt(long index, string data)
    {
        Start().Record(study, run, "data", new MaskedFile(Round, "a"));

        Assert.ThrowsCode(ErrorCodes.AttemptEnded, () =>
            Start().Record(study, run, data, new MaskedFile(Round with { Index = index }, "b")));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_key_from_a_backup_counts_as_lost(bool isOverwritten)
    {
        File.Copy(KeyFile, PathOf("backup"));
        Start().Record(study, run, "data", new MaskedFile(Round, "a"));

        if (isOverwritten)
            File.WriteAllBytes(KeyFile, File.ReadAllBytes(PathOf("backup")));
        else
            File.Move(PathOf("backup"), KeyFile, overwrite: true);

        Assert.ThrowsCode(ErrorCodes.AttemptEnded, () => Start().Open(study, RoundKind.Training, "data"));
    }

    [Fact]
    public void A_key_is_private_and_is_deleted_with_its_attempt()
    {
        Start().KeepOnly([study.Study]);
        Assert.True(OperatingSystem.IsWindows() || File.GetUnixFileMode(KeyFile) == (UnixFileMode.UserRead | UnixFileMode.UserWrite));

        Start().KeepOnly([]);
        Assert.False(File.Exists(KeyFile));
    }

    private SiteMasks Start(SiteId? other = null) =>
        new(other ?? Sites[0], new MaskFiles(new SiteFolder(PathOf((other ?? Sites[0]).Value))));
}
