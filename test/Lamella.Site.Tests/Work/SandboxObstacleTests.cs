namespace Lamella.Site.Tests;

public sealed class SandboxObstacleTests : FolderTests
{
    private const string Denied = "bwrap: setting up uid map: Permission denied";
    private const string AppArmor = "proc/sys/kernel/apparmor_restrict_unprivileged_userns";

    [Fact]
    public void A_copy_of_bubblewrap_that_fails_gives_way_to_the_next()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The sandbox needs Linux.");

        Assert.True(WorkerSandbox.DetectFirst(["absent", "/bin/false", "/bin/true"]).IsActive);
        Assert.DoesNotContain("not installed", WorkerSandbox.DetectFirst(["absent", "/bin/false"]).Description);
        Assert.Contains("not installed", WorkerSandbox.DetectFirst(["absent"]).Description);
    }

    [Theory]
    [InlineData("bwrap: Unknown option --cap-drop", ".dockerenv", "", "0.6 or newer")]
    [InlineData(Denied, "run/.containerenv", "", "unmask=/proc/*")]
    [InlineData(Denied, ".dockerenv", "", "unmask=/proc/*")]
    [InlineData(Denied, AppArmor, "1\n", "apparmor_parser -r")]
    [InlineData(Denied, AppArmor, "0\n", "Allow user namespaces")]
    public void The_remedy_fits_the_cause(string error, string file, string content, string remedy)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(file))!);
        File.WriteAllText(PathOf(file), content);
        Assert.Contains(remedy, SandboxObstacle.Diagnose(error, Folder).Remedy);
    }

    [Fact]
    public void The_profile_that_the_remedy_names_is_beside_the_program() =>
        Assert.Contains("userns,", File.ReadAllText(Path.Combine(AppContext.BaseDirectory, SandboxObstacle.ProfileName)));
}
