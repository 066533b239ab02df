namespace Lamella.EndToEnd.Tests;

/// <summary>A site that trains and reads slides answers its people meanwhile, and sees no patient itself.</summary>
public class BusySiteTests
{
    private static readonly string[] LibrariesForPatients = ["libtorch", "libLibTorchSharp", "libopenslide", "libvips", "libonnxruntime"];

    [Fact]
    [Trait("Tier", "long")]
    public async Task An_approval_waits_neither_for_a_round_nor_for_an_extraction()
    {
        using var hospitals = new TableConsortium(rounds: 5000);
        await using var consortium = new DeployedConsortium(hospitals.StudyFile, hospitals.Data) { Processes = ["north"] };
        var slides = consortium.PathOf("slides");
        await DeployedConsortium.DoAsync("slides", "build", "--out", slides, "--hospital", "alder", "--slides", "24", "--size", "1536");
        await consortium.BeginAsync();
        var home = consortium.PlaceOf("north");
        await DeployedConsortium.DoAsync("study", "propose", hospitals.StudyFile, "--at", consortium.Coordinator, "--purpose", "a test",
            "--by", "test", "--set", "study=second");
        await consortium.HearOfStudyAsync("north", "second");
        await Eventually.HoldsAsync(() => LibrariesOf(IsWorker).Any(f => f.Contains(LibrariesForPatients[0])));
        var read = await DeployedConsortium.DoAsync("site", "review", home, "second", "--cohort", "all", "--out",
            consortium.PathOf("read"));

        using var extraction = LamellaProcess.Start("slides", "extract", LamellaCommand.Unconfined, Path.Combine(slides, "slides"), "--out",
            consortium.PathOf("store"));
        await DeployedConsortium.DoAsync("site", "approve", home, "second", "--cohort", "all", "--by", "Dr North", "--role", "data steward",
            "--yes", "--dossier", read.Split('\n')[0]);

        Assert.False(extraction.HasExited);
        Assert.Contains((await consortium.StatusAsync()).GetProperty("runs").EnumerateArray(),
            r => r.GetProperty("status").GetString() == "running");
        var site = consortium.ProcessOf("north");
        Assert.NotEmpty(LibrariesOf(id => id == site));
        Assert.DoesNotContain(LibrariesOf(id => id == site), f => LibrariesForPatients.Any(f.Contains));
    }

    private static bool IsWorker(int process) => File.ReadAllText($"/proc/{process}/cmdline").Contains("Lamella.Worker.Program");

    /// <summary>The libraries that processes have loaded, by the kernel's account.</summary>
    private static List<string> LibrariesOf(Func<int, bool> isMeant)
    {
        var found = new List<string>();
        foreach (var folder in Directory.EnumerateDirectories("/proc"))
        {
            try
            {
                if (int.TryParse(Path.GetFileName(folder), out var id) && isMeant(id))
                    found.AddRange(File.ReadLines(Path.Combine(folder, "maps")).Where(l => l.Contains(".so")));
            }
            catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
            {
            }
        }

        return found;
    }
}
