using System.Diagnostics;

namespace Lamella.Site.Tests;

/// <summary>What a worker sees of an archive through links in its folder of slides, in the real sandbox.</summary>
public sealed class LinkedSlidesTests : IDisposable
{
    private static readonly WorkerSandbox Sandbox = WorkerSandbox.Detect();

    public LinkedSlidesTests()
    {
        if (!Sandbox.IsActive)
            throw new SkipTestException(Sandbox.Description);
        Directory.CreateDirectory(Folder);
    }

    /// <summary>Gets a folder outside /dev, where the temporary one may be: no link opens anything there.</summary>
    private string Folder { get; } = $"/tmp/lamella-test-{Path.GetRandomFileName()}";

    public void Dispose() => Directory.Delete(Folder, recursive: true);

    [Theory]
    [InlineData("ln -s $PWD/archive/a slides/a", "a")]
    [InlineData("ln -s ../archive/a slides/a; touch slides/contract.json", "a")]
    [InlineData("ln -s $PWD/archive slides/year", "year/a")]
    [InlineData("ln -s archive disk; ln -s $PWD/disk/a slides/a", "a")]
    [InlineData("mkdir pool; ln -s ../archive/a pool/b; ln -s ../pool/b slides/a", "a")]
    [InlineData("mkdir pool; ln -s $PWD/archive/a pool/b; ln -s $PWD/pool slides/year", "year/b")]
    [InlineData("mkdir -p deep/real; rmdir slides; ln -s deep/real slides; ln -s ../../archive/a slides/a", "a")]
    [InlineData("ln -s ../archive/a slides/a; ln -s b slides/b; ln -s . slides/up; ln -s gone slides/c; ln -s / slides/root", "a")]
    [InlineData("for i in $(seq 250); do echo slide >archive/$i; done; ln -s $PWD/archive/* slides", "250")]
    public void A_linked_slide_is_readable(string links, string slide) => Assert.Equal("slide\n", Run(links, $"show slides/{slide}"));

    [Theory]
    [InlineData("ln -s $PWD/archive/a slides/a", "show archive/other")]
    [InlineData("ln -s $PWD/archive slides/year", "echo changed >slides/year/a && show slides/year/a")]
    [InlineData("ln -s $PWD/site/key slides/a", "show slides/a")]
    [InlineData("ln -s $PWD slides/all", "show slides/all/site/key")]
    [InlineData("ln -s $PWD/archive/a store/a; ln -s ../store slides/store", "show store/a")]
    [InlineData("mkdir -p slides/old/bags; touch slides/old/contract.json; ln -s $PWD/archive/a slides/old/a", "show archive/a")]
    public void A_link_opens_nothing_else(string links, string command) => Assert.Equal("", Run(links, command));

    [Fact]
    public void Large_pictures_have_a_temporary_folder() => Assert.Equal("1\n", Run("true", "echo 1 >$TMPDIR/a && show $TMPDIR/a"));

    private string PathOf(params string[] parts) => Path.Combine([Folder, .. parts]);

    /// <summary>Makes links, then runs a command in the sandbox of an extraction.</summary>
    /// <returns>What the command printed.</returns>
    private string Run(string links, string command)
    {
        using (var setup = Process.Start(new ProcessStartInfo("/bin/sh", ["-ec", "mkdir slides archive store site encoders; "
            + $"echo slide >archive/a; echo other >archive/other; echo key >site/key; {links}"])
        { WorkingDirectory = Folder })!)
        {
            setup.WaitForExit();
            Assert.Equal(0, setup.ExitCode);
        }

        var spec = new SlidesJob { Slides = PathOf("slides") + '/', Encoders = PathOf("encoders"), Store = PathOf("store") };
        var job = new JobFolder(PathOf("site", "job"));
        job.WriteJob(spec, new Dictionary<string, string>());

        // The sandbox starts no other programs, so the shell itself reads.
        var script = $"show() {{ read line <$1 && echo $line; }}; cd '{Folder}' || exit; {command}; exit 0";
        using var worker = Process.Start(
            Sandbox.StartOf(new WorkerCommand("/bin/sh", ["-c", script]), job, PathOf("site"), null, WorkerLimits.Of(spec)))!;
        var (output, errors) = (worker.StandardOutput.ReadToEnd(), worker.StandardError.ReadToEnd());
        worker.WaitForExit();
        Assert.True(worker.ExitCode == 0, errors);
        return output;
    }
}
