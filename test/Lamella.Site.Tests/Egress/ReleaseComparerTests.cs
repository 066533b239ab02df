namespace Lamella.Site.Tests;

/// <summary>The smallest cell is 5, and the earlier study has this hospital's patients 0 to 39.</summary>
public sealed class ReleaseComparerTests
{
    private static readonly ExactRelease First = Release("first", 0..40), Second = Release("second", 0..40);

    [Theory]
    [InlineData(0, 40, false)]
    [InlineData(1, 40, true)]
    [InlineData(0, 44, true)]
    [InlineData(2, 42, true)]
    [InlineData(0, 45, false)]
    [InlineData(5, 40, false)]
    [InlineData(40, 80, false)]
    public void Patients_must_be_the_same_or_differ_by_the_smallest_cell(int from, int to, bool conflicts)
    {
        Assert.Equal(conflicts, Conflicts(Release("second", from..to), First));
        Assert.Equal(conflicts, Conflicts(Release("second", from..to, PatientGroup.External), First));
    }

    [Fact]
    public void A_later_study_cannot_lower_the_smallest_cell() =>
        Assert.True(Conflicts(Release("second", 1..40) with { SmallestCell = 1 }, First));

    [Fact]
    public void Each_value_that_both_studies_read_is_compared_by_itself()
    {
        Assert.False(Conflicts(Change(Second, "grade", 1), First));
        Assert.False(Conflicts(Change(Second, "age", 5), First));
        Assert.True(Conflicts(Change(Second, "age", 4), First));
        Assert.True(Conflicts(Change(Change(Second, "age", 40), "outcome", 1), First));
    }

    [Fact]
    public void One_more_exclusion_or_another_reason_is_a_difference()
    {
        static ExactRelease Exclude(ExactRelease release, int reason) =>
            release with { Patients = release.Patients with { Excluded = release.Patients.Excluded.Add("p99", reason) } };

        Assert.True(Conflicts(Exclude(Second, reason: 1), First));
        Assert.True(Conflicts(Exclude(Second, reason: 1), Exclude(First, reason: 2)));
        Assert.False(Conflicts(Exclude(Second, reason: 1), Exclude(First, reason: 1)));
    }

    [Fact]
    public void Small_hospitals_that_join_or_leave_must_reach_the_smallest_cell_together()
    {
        Assert.True(Conflicts(Second, Add(First, 3)));
        Assert.True(Conflicts(Add(Second, 3, 0), First));
        Assert.True(Conflicts(Second, Add(First, [null])));
        Assert.False(Conflicts(Second, Add(First, 3, 2)));
        Assert.False(Conflicts(Second, Add(First, 0)));
        Assert.False(Conflicts(Release("second", 0..50), Add(First, 3)));
    }

    [Fact]
    public void The_groups_of_a_study_are_also_compared_together()
    {
        ExactRelease[] divided = [Release("second", 0..20), Release("second", 20..39, PatientGroup.TestSet)];

        Assert.True(Conflicts(First, divided));
        Assert.False(Conflicts(Release("first", 0..39), divided));
        Assert.Equal([(PatientGroup.Development, "first"), (PatientGroup.TestSet, "first")],
            ReleaseComparer.ListConflicts(divided, [First]));
    }

    [Fact]
    public void A_new_attempt_is_compared_like_another_study()
    {
        Assert.False(Conflicts(First with { Attempt = 2 }, First));
        Assert.False(Conflicts(Release("first", 10..40) with { Attempt = 2 }, First));
        Assert.True(Conflicts(Release("first", 2..40) with { Attempt = 2 }, First));
        Assert.True(Conflicts(First with { Attempt = 2 }, Add(First, 3)));
    }

    private static bool Conflicts(ExactRelease asked, params ExactRelease[] earlier) =>
        ReleaseComparer.ListConflicts([asked], earlier).Any();

    private static ExactRelease Release(string study, Range range, PatientGroup group = PatientGroup.Development)
    {
        var patients = Enumerable.Range(0, 100).ToArray()[range];
        var stamps = ImmutableDictionary<string, int[]>.Empty.Add("outcome", patients).Add("age", patients);
        var stamped = new StampedPatients(group, [.. patients.Select(patient => $"p{patient}")], stamps, Excluded: []);
        return new ExactRelease(study, study, Attempt: 1, SmallestCell: 5, stamped, [new(new SiteId("north"), FewPatients: 0)]);
    }

    private static ExactRelease Change(ExactRelease release, string source, int patients)
    {
        int[] stamps = [.. release.Patients.Names.Select((_, place) => place < patients ? -1 : place)];
        return release with { Patients = release.Patients with { Stamps = release.Patients.Stamps.SetItem(source, stamps) } };
    }

    /// <summary>Adds hospitals with so few patients; 0 is a large one.</summary>
    private static ExactRelease Add(ExactRelease release, params int?[] few)
    {
        var added = few.Select((patients, i) => new CountedHospital(new SiteId($"h{i}"), patients));
        return release with { Hospitals = release.Hospitals.AddRange(added) };
    }
}
