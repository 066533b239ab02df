using System.Diagnostics;
using System.Net.Sockets;

namespace Lamella.Site.Tests;

/// <summary>Perl stands in for NVIDIA's driver, and makes the system calls that its users report.</summary>
public sealed class SandboxProfileTests : FolderTests
{
    private const int Filtered = 128 + 31;

    private const string Address = "pack(q(S a*), 1, q(PATH))";

    private static readonly WorkerSandbox Sandbox = WorkerSandbox.Detect();

    [Theory]
    [InlineData("open F, q(>), qq(/proc/self/task/$$/comm) and syswrite F, q(cuda-EvtHandlr)")]
    [InlineData("socket S, 1, 5, 0 and bind S, pack(q(S a*), 1, qq(\\0cuda-uvmfd-1)) and listen S, 128")]
    [InlineData("syscall(319, $name = q(cuda), 0) >= 0")]
    [InlineData("syscall(9, 0, 4096, 3, 0x21, -1, 0) != -1")]
    public void Only_a_job_on_a_card_may_do_what_the_driver_does(string calls)
    {
        Assert.Equal(0, Run(calls, usesCuda: true));
        Assert.Equal(1, Run(calls, usesCuda: false));
    }

    [Theory]
    [InlineData("socket S, 2, 1, 0", Filtered)]
    [InlineData("socket S, 10, 2, 0", Filtered)]
    [InlineData($"socket S, 1, 1, 0 and connect S, {Address}", 1)]
    [InlineData("socket S, 1, 2, 0", 1)]
    [InlineData("socketpair S, T, 1, 2, 0", 1)]
    [InlineData("open F, q(>), q(/proc/sys/kernel/hostname)", 1)]
    public void A_job_on_a_card_opens_no_connection_not_even_to_a_socket_among_its_data(string calls, int exit)
    {
        Directory.CreateDirectory(PathOf("slides"));
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(PathOf("slides", "socket")));
        listener.Listen();

        Assert.Equal(exit, Run(calls.Replace("PATH", PathOf("slides", "socket")), usesCuda: true));
        Assert.False(listener.Poll(TimeSpan.Zero, SelectMode.SelectRead));
    }

    [Theory]
    [InlineData("syscall(57) == -1 and $! == 1")]
    [InlineData("syscall(58) == -1 and $! == 1")]
    [InlineData("syscall(56, 17, 0, 0, 0, 0) == -1 and $! == 1")]
    public void A_job_on_a_card_starts_no_process_but_survives_the_drivers_attempt(string calls)
    {
        Assert.Equal(0, Run(calls, usesCuda: true));
        Assert.Equal(Filtered, Run(calls, usesCuda: false));
    }

    [Fact]
    public void A_lower_hard_limit_of_the_machine_stays() => Assert.Equal(0,
        Run("open F, q(/proc/self/limits) and grep /address space +204800000000 /, <F>", usesCuda: false, "ulimit -v 200000000"));

    /// <summary>Tries every call that creates or enters a user namespace (flag 0x10000000), and what one would allow.</summary>
    [Theory]
    [InlineData("syscall(272, 0x10000000)", Filtered)] // unshare
    [InlineData("syscall(308, 0, 0)", Filtered)] // setns
    [InlineData("syscall(56, 0x10000011, 0, 0, 0, 0)", Filtered)] // clone of a process
    [InlineData("syscall(56, 0x10010900, 0, 0, 0, 0) == -1 and $! == 22", 0)] // clone of a thread: EINVAL
    [InlineData("syscall(435, $args = pack(q(Q8), 0x10000000), 64) == -1 and $! == 38", 0)] // clone3: ENOSYS
    [InlineData("syscall(0x40000000 + 272, 0x10000000) == -1 and $! == 38", 0)] // unshare of the x32 interface
    [InlineData("syscall(165, 0, $path = q(/usr), 0, 0x1020, 0)", Filtered)] // mount again, for writing
    [InlineData("open F, q(/proc/self/status) and 3 == grep /^(Cap(Prm|Eff):.0+|NoNewPrivs:.1)$/, <F>", 0)]
    // bwrap's own process takes the filter too, just after it has started the worker.
    [InlineData("do { $waited++ < 60 ? sleep 1 : exit 1 until open F, q(/proc/1/status) and grep /^Seccomp:.2/, <F>; 1 }", 0)]
    public void A_bubblewrap_that_cannot_forbid_namespaces_is_as_tight(string calls, int exit)
    {
        Assert.Equal(exit, Run(calls, usesCuda: false));
        File.WriteAllText(PathOf("script"), """
            #!/bin/sh
            case "$*" in *--disable-userns*) echo "bwrap: Unknown option --disable-userns" >&2; exit 1 ;; esac
            exec bwrap "$@"
            """);
        // A file that this process wrote may still be open in the child of another test, and then cannot be started.
        using (var copy = Process.Start("install", [PathOf("script"), PathOf("bwrap")]))
            copy.WaitForExit();

        var old = WorkerSandbox.Detect(PathOf("bwrap"));

        Assert.True(old.IsActive, old.Description);
        Assert.Equal(exit, Run(calls, usesCuda: false, sandbox: old));
        Assert.Equal(exit, Run(calls, usesCuda: true, sandbox: old));
    }

    /// <summary>Gets 0 if a Perl expression is true in the sandbox, 1 if it is false.</summary>
    private int Run(string expression, bool usesCuda, string before = "true", WorkerSandbox? sandbox = null)
    {
        if (!Sandbox.IsActive)
            throw new SkipTestException("it takes a sandbox");
        var spec = new SlidesJob { Slides = PathOf("slides"), Encoders = PathOf("slides"), CudaRuntime = usesCuda ? PathOf("cuda") : null };
        var job = new JobFolder(PathOf("site", "job"));
        job.WriteJob(spec, new Dictionary<string, string>());
        sandbox ??= Sandbox;
        var start = sandbox.StartOf(new WorkerCommand("/usr/bin/perl", ["-e", $"exit !({expression})"]), job, PathOf("site"), null,
            WorkerLimits.Of(spec));
        using var process = Process.Start("/bin/sh", ["-c", $"{before}; exec \"$@\"", "sh", start.FileName, .. start.ArgumentList]);
        process.WaitForExit();
        return process.ExitCode;
    }
}
