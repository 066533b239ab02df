namespace Lamella.EndToEnd.Tests;

/// <summary>Consent is withdrawn in the middle of a run.</summary>
public class LeftOutPatientTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 1, 8, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task The_next_round_is_without_the_patient_and_is_that_of_a_study_that_went_on_without_them_from_there()
    {
        using var site = new WorkerSite();
        var cohort = Register(site, site.Home);
        await using var executor = site.Open();
        using var work = WorkOf(site, site.Home, executor);
        var first = await site.TrainAsync(work);
        var patient = TrainingPatient(site, cohort);

        // Another site that stands where this one stands, whose cohort never had the patient in a round to come.
        var other = site.Home + "-other";
        CopyFolder(Path.Combine(site.Home, "jobs"), Path.Combine(other, "jobs"));
        CopyFolder(new SiteFolder(site.Home).Studies, new SiteFolder(other).Studies);
        CopyFolder(new SiteFolder(site.Home).Cohorts, new SiteFolder(other).Cohorts);
        Register(site, other);
        new TestCohorts(new SiteFolder(other)).Exclude("all", new CohortExclusion(patient, "Dr North", "never asked", Now));
        var second = site.Order with { Round = 2 };
        UpdateMade without;
        await using (var otherExecutor = WorkerSite.OpenAt(other))
        {
            using var otherWork = WorkOf(site, other, otherExecutor);
            without = await site.TrainAsync(otherWork, second);
        }

        // Now the first: its worker is running and knows the patient.
        new TestCohorts(new SiteFolder(site.Home)).Exclude("all", new CohortExclusion(patient, "Dr North", "consent withdrawn", Now));
        var next = await site.TrainAsync(work, second);

        // The number does not reveal that a patient withdrew consent.
        Assert.Equal((first.Samples, first.Steps), (next.Samples, next.Steps));
        Assert.NotEqual(first.Update, next.Update);
        Assert.Equal(without, next);
    }

    private static SiteCohort Register(WorkerSite site, string home)
    {
        var folder = new SiteFolder(home);
        var cohort = new TestCohorts(folder).Add("all", site.Study.Sites[site.Site].MapFile, site.Study.Sites[site.Site].Folder,
            null, null, Now);
        new TestCohorts(folder).Bind(site.Run.ProtocolSha256, "all");
        return cohort;
    }

    private static string TrainingPatient(WorkerSite site, SiteCohort cohort) =>
        CohortReader.Read(
            site.Study.Protocol, site.Site, cohort.ToMap(), "/", site.Run.Seed,
            new DrawSource(site.Site.Value, new StudySecrets(new SiteFolder(site.Home)).Of(site.Run.ProtocolSha256))).Train[5].Id;

    private static SiteWorker WorkOf(WorkerSite site, string home, IExecutor executor) =>
        new(new SiteFolder(home), site.Site, executor, new TestCohorts(new SiteFolder(home)).Service, TimeProvider.System);

    private static void CopyFolder(string from, string to)
    {
        foreach (var file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            var place = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(place)!);
            File.Copy(file, place);
        }
    }
}
