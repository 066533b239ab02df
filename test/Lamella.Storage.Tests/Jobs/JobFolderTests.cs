namespace Lamella.Storage.Tests;

public sealed class JobFolderTests : FolderTests
{
    [Fact]
    public void A_linked_input_is_the_same_file_and_outlives_its_first_name()
    {
        using var place = new TemporaryFolder();
        var (job, model) = (new JobFolder(place.File("job")), place.File("model"));
        File.WriteAllText(model, "weights");
        job.LinkJob(new SelfTestJob { Inputs = [new(JobFolder.Model, new string('0', 64))] },
            new Dictionary<string, string> { [JobFolder.Model] = model });
        Assert.Equal(FileStatus.Of(model), FileStatus.Of(job.GetInputFile(JobFolder.Model)));
        File.Delete(model);
        Assert.Equal("weights", File.ReadAllText(job.GetInputFile(JobFolder.Model)));
    }

    [Fact]
    public void The_same_job_leaves_its_files_in_place_unless_one_is_damaged()
    {
        File.WriteAllText(PathOf("weights"), "weights");
        var spec = new SelfTestJob { Inputs = [new JobInput(JobFolder.Model, Convert.ToHexStringLower(SHA256.HashData("weights"u8)))] };
        var (job, files) = (new JobFolder(PathOf("job")), new Dictionary<string, string> { [JobFolder.Model] = PathOf("weights") });
        job.WriteJob(spec, files);
        foreach (var file in Directory.GetFiles(job.InFolder))
            File.SetLastWriteTimeUtc(file, DateTime.UnixEpoch);

        job.WriteJob(spec, files);
        Assert.Equal([DateTime.UnixEpoch, DateTime.UnixEpoch], Directory.GetFiles(job.InFolder).Select(File.GetLastWriteTimeUtc));

        File.WriteAllText(job.GetInputFile(JobFolder.Model), "wei");
        job.WriteJob(spec, files);
        Assert.Equal("weights", File.ReadAllText(job.GetInputFile(JobFolder.Model)));
    }
}
