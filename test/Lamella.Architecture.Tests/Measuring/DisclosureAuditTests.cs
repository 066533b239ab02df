namespace Lamella.Architecture.Tests;

/// <summary>Some consortia of the disclosure benchmark. The members' report withholds less, and shows that the audit can fail.</summary>
public sealed class DisclosureAuditTests : FolderTests
{
    [Theory]
    [InlineData(2, "first patients of cedar [yes] = 1")]
    [InlineData(10, "first patients of birch [yes] = 1")]
    [InlineData(18, "first patients of cedar [] = 1")]
    public async Task Only_the_members_report_describes_a_small_hospital(int seed, string cell)
    {
        var study = await AuditAsync(new AuditedConsortium(seed), cell);

        var audiences = File.ReadAllText(Path.Combine(study.Results, SharingNote.FileName)).Split("## ");
        Assert.Contains("- `report.html`", audiences[1]);
        Assert.All(["members-report.html", "totals.csv", "results.json", "passport"], name => Assert.Contains($"`{name}`", audiences[2]));
        Assert.All(["predictions", "rosters", "models"], name => Assert.Contains($"`{name}`", audiences[3]));
        Assert.DoesNotContain(Folder, File.ReadAllText(Path.Combine(study.Results, ReportWriter.FileName)));
    }

    [Theory]
    [Trait("Tier", "long")]
    [InlineData(15, "new patients of cedar [yes] = 0", "roc.svg")]
    [InlineData(3, "new patients of alder+birch+cedar [] grade G1 = 2", "survival.svg", Explicit = true)]
    public async Task Only_the_members_report_describes_a_few_new_patients(int seed, string cell, string figure)
    {
        var study = await AuditAsync(new AuditedConsortium(seed), cell);

        Assert.Contains("This figure is withheld", File.ReadAllText(Path.Combine(study.Retrained, "figures", figure)));
        foreach (var table in Directory.GetFiles(study.Results, "*.csv"))
            Assert.Equal(File.ReadLines(table).First(), File.ReadLines(Path.Combine(study.Retrained, Path.GetFileName(table))).First());
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_subgroup_of_merged_grades_does_not_give_the_rare_grade_away()
    {
        // The external hospital has 3 patients with G1, and 12 with G2.
        var study = new AuditedStudy(new AuditedConsortium(43), Folder);
        await study.RunAsync();

        Assert.Empty(study.FindFaults(study.ReadPublicFiles()));
        Assert.Contains("external,grade,G1/G2,,", File.ReadAllText(Path.Combine(study.Results, "subgroups.csv")));
    }

    [Theory]
    [InlineData(2, "first patients of cedar [yes] = 1")]
    [InlineData(18, "first patients of cedar [] = 1")]
    public Task Only_the_members_report_of_a_pooled_study_describes_a_small_hospital(int seed, string cell) =>
        AuditAsync(new AuditedConsortium(seed, isPooled: true), cell);

    [Fact]
    [Trait("Tier", "long")]
    public Task Only_the_members_report_of_a_pilot_with_one_hospital_counts_a_few_patients()
    {
        var hospital = new AuditedConsortium(3, isAlone: true);
        var missing = hospital.Patients.Count(patient => patient is { Marker: null, Outcome: not AuditedPatient.Excluded });
        return AuditAsync(hospital, $"first patients of site-1 [] marker missing = {missing}");
    }

    [Fact]
    public void Bounds_alone_can_determine_a_count()
    {
        // Two counts of at most 4 add up to 8. A third is free.
        var ranges = new CountRanges([4, 4, 2]);
        ranges.Limit([true, true, false], fall: 0, rise: 0);
        ranges.Limit([true, false, false], fall: 3, rise: 0);
        Assert.False(ranges.IsDetermined([true, false, false]));

        ranges.Limit([false, true, false], fall: 3, rise: 0);

        Assert.True(ranges.IsDetermined([true, false, false]));
        Assert.False(ranges.IsDetermined([true, false, true]));
    }

    [Fact]
    public void An_interval_gives_its_patients_of_each_outcome_away_unless_it_assumes_other_shares()
    {
        var study = new SmallStudy(SmallStudy.Binary, size: 90, seed: 1);
        var own = study.Tally(SmallStudy.Primary, isPrimary: true);
        var assuming = own.Tally with { AssumedShares = own.Tally.AssumedShares.Add(PatientGroup.Development, [(0.1, 0.9)]) };

        Assert.Equal([own.Outcomes![1]], Invert(own.Overall!));
        Assert.Equal([9], Invert(assuming.ListFigures(study.Protocol).First().Overall!));

        static List<int> Invert(Estimate auc) =>
            InvertedInterval.ListPositives(auc.Value, auc.GetInterval().Low, auc.GetInterval().High, patients: 90);
    }

    private async Task<AuditedStudy> AuditAsync(AuditedConsortium consortium, string cell)
    {
        var study = new AuditedStudy(consortium, Folder);
        await study.RunAsync();
        var files = study.ReadPublicFiles();
        Assert.Equal("", string.Join('\n', study.FindFaults(files)));

        files[^1].ReadPage(Path.Combine(consortium.IsRetrained ? study.Retrained : study.Results, FileAudiences.MembersReport));
        Assert.Contains($"Determined: {cell}.", study.FindFaults(files));
        return study;
    }
}
