using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Lamella.Site;

/// <summary>
/// Runs workers in a sandbox of <c>bwrap</c> (bubblewrap). A worker has no network, sees only the system, the program and its cohort's data
/// read-only, writes only to its job's <c>out</c> folder, and may use few system calls. Where the sandbox does not work, no work starts
/// unless the hospital's policy allows it.
/// </summary>
internal sealed class WorkerSandbox
{
    private const string FilterName = "filter.bpf";

    /// <summary>
    /// Forbids new user namespaces. Bubblewrap knows it from 0.8. It only doubles <see cref="SystemCallFilter"/>, which allows no call that
    /// creates or enters a namespace.
    /// </summary>
    private const string NamespaceLock = "--disable-userns";

    /// <summary>
    /// The system updates its own package, and each bundle brings a copy. Earlier bundles left one in /usr/local that nothing updates.
    /// </summary>
    private static readonly string[] Places =
        ["/usr/bin/bwrap", "/bin/bwrap", Path.Combine(AppContext.BaseDirectory, "bwrap"), "/usr/local/bin/bwrap"];

    /// <summary>Separate namespaces, no capabilities, no terminal; the worker ends with its parent.</summary>
    private static readonly string[] Locks =
    [
        "--unshare-user", "--unshare-pid", "--unshare-ipc", "--unshare-net", "--unshare-uts", "--unshare-cgroup-try",
        "--cap-drop", "ALL", "--new-session", "--die-with-parent",
    ];

    private static readonly string[] SystemFolders = ["/usr", "/lib", "/lib64", "/lib32", "/bin", "/sbin", "/etc/ld.so.cache",
        "/etc/alternatives"];

    private static readonly string[] Devices = ["/dev/null", "/dev/urandom"];

    /// <summary>The parts of /proc by which root could change the machine.</summary>
    private static readonly string[] KernelSettings = ["/proc/sys", "/proc/sysrq-trigger", "/proc/irq", "/proc/bus", "/proc/driver"];

    private readonly string? bwrap;

    /// <summary>Applies while the sandbox is not active.</summary>
    private readonly SandboxObstacle obstacle;

    /// <summary>The options that only some versions of bwrap know, as far as this one does.</summary>
    private readonly string[] furtherLocks;

    private WorkerSandbox(SandboxObstacle obstacle, string? bwrap = null, params string[] furtherLocks)
    {
        this.obstacle = obstacle;
        this.bwrap = bwrap;
        this.furtherLocks = furtherLocks;
    }

    /// <summary>Gets whether workers run in a sandbox, which needs bwrap as long as the site runs.</summary>
    public bool IsActive => File.Exists(bwrap);

    /// <summary>Describes the sandbox, or why there is none.</summary>
    public string Description => IsActive
        ? "The worker runs in a sandbox (bubblewrap): no network, read-only data, no access to the site's keys and ledger, few system "
            + "calls, limited memory and disk."
        : $"The worker cannot run in a sandbox: {obstacle.Reason}";

    /// <summary>Creates a result without a sandbox.</summary>
    public static WorkerSandbox None(string reason) => new(new SandboxObstacle(reason));

    /// <summary>Gets the error that prevents work; null when work may start.</summary>
    /// <param name="allowsUnconfinedWork">Whether workers may run without a sandbox.</param>
    /// <param name="alternative">How to allow that, as the end of the remedy; null: in the hospital's policy.</param>
    public LamellaException? GetBlockingFault(bool allowsUnconfinedWork, string? alternative = null) => IsActive || allowsUnconfinedWork
        ? null
        : new LamellaException(ErrorCodes.ConfinementMissing, $"{Description} No work starts.", $"{obstacle.Remedy} "
            + (alternative ?? "Then restart the site. Or write 'confinement: optional' in policy.yaml; training then has all permissions "
                + "of the site's account."));

    /// <summary>Describes the sandbox under the hospital's policy.</summary>
    /// <param name="allowsUnconfinedWork">Whether the hospital's policy allows workers without a sandbox.</param>
    public string Describe(bool allowsUnconfinedWork) =>
        GetBlockingFault(allowsUnconfinedWork) is { } fault ? $"{fault.Code}: {fault.Fault} {fault.Remedy}" : IsActive ? Description
            : $"{Description} The policy allows work without it. {obstacle.Remedy}";

    /// <summary>Tests the sandbox on this machine.</summary>
    public static WorkerSandbox Detect() => DetectFirst(Places);

    /// <summary>Takes the first copy of bubblewrap that works. If none does, the result has the obstacle of the first.</summary>
    internal static WorkerSandbox DetectFirst(IEnumerable<string> places)
    {
        WorkerSandbox? failed = null;
        foreach (var place in places.Where(File.Exists))
        {
            var sandbox = Detect(place);
            if (sandbox.IsActive)
                return sandbox;
            failed ??= sandbox;
        }

        return failed ?? Detect(bwrap: null);
    }

    /// <summary>Tests the sandbox with a copy of bubblewrap.</summary>
    /// <param name="bwrap">Path of the program; null: it is not installed.</param>
    public static WorkerSandbox Detect(string? bwrap)
    {
        if (!OperatingSystem.IsLinux())
            return None("it requires Linux.");
        if (RuntimeInformation.ProcessArchitecture != Architecture.X64)
            return None("it requires an x86-64 processor.");
        if (bwrap is null)
            return new(SandboxObstacle.NotInstalled);
        var sandbox = Try(bwrap, NamespaceLock);
        return sandbox.obstacle == SandboxObstacle.UnknownOption ? Try(bwrap) : sandbox;
    }

    private static WorkerSandbox Try(string bwrap, params string[] furtherLocks)
    {
        var folder = TemporarySpace.CreateFolder();
        try
        {
            var start = new ProcessStartInfo { RedirectStandardError = true, RedirectStandardOutput = true };
            Fill(start, [bwrap, .. furtherLocks], WriteFilter(folder, forCuda: false),
                [.. System(forCuda: false), "--", .. new WorkerLimits(1 << 30, 0).GetCommandPrefix(), "/bin/true"]);
            var ended = Process.RunAndCaptureText(start);
            return ended.ExitStatus.ExitCode == 0
                ? new(SandboxObstacle.NotInstalled, bwrap, furtherLocks)
                : new(SandboxObstacle.Diagnose(ended.StandardError.Split('\n')[0].Trim()));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Gets how to start a worker for a job.</summary>
    /// <param name="site">The site's folder; the worker sees nothing else of it.</param>
    /// <param name="cores">Maximum number of processors; null for all.</param>
    internal ProcessStartInfo StartOf(WorkerCommand command, JobFolder job, string site, int? cores, WorkerLimits limits)
    {
        var start = new ProcessStartInfo { RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true };

        // What this process has inherited must not reach a worker.
        start.InheritedHandles = [];
        var spec = job.ReadJob();
        if (bwrap is null)
        {
            string[] words = [.. ProcessorAffinity.GetCommandPrefix(cores), command.Program, .. command.Arguments];
            start.FileName = words[0];
            start.WorkingDirectory = job.OutFolder;
            foreach (var argument in words.Skip(1))
                start.ArgumentList.Add(argument);
        }
        else
        {
            Fill(start, [.. ProcessorAffinity.GetCommandPrefix(cores), bwrap, .. furtherLocks], WriteFilter(job.FullName, spec.UsesCuda),
            [
                .. System(spec.UsesCuda), .. View(command, job, spec, Path.GetFullPath(site)), "--setenv", "HOME", "/tmp",
                "--chdir", job.OutFolder, "--", .. limits.GetCommandPrefix(), command.Program, .. command.Arguments,
            ]);
        }

        // bwrap passes these on.
        start.Environment.Clear();
        foreach (var (name, value) in WorkerEnvironment.Variables(spec))
            start.Environment[name] = value;

        // A large plain picture is decoded into a temporary file, and weights pass through one on their way to a GPU.
        if (WorkerLimits.NeedsTemporaryFiles(spec))
            start.Environment["TMPDIR"] = job.OutFolder;
        return start;
    }

    /// <summary>
    /// Starts bwrap through a shell, which opens the filter's file descriptor because .NET cannot pass one. The shell does not parse the
    /// arguments.
    /// </summary>
    private static void Fill(ProcessStartInfo start, IEnumerable<string> bwrap, string filter, IEnumerable<string> arguments)
    {
        start.FileName = "/bin/sh";
        foreach (var argument in (string[])["-c", "exec \"$@\" 3<\"$0\"", filter, .. bwrap, "--seccomp", "3", .. Locks, .. arguments])
            start.ArgumentList.Add(argument);
    }

    private static string WriteFilter(string folder, bool forCuda)
    {
        var path = Path.Combine(folder, FilterName);
        File.WriteAllBytes(path, SystemCallFilter.Bytes(forCuda));
        return path;
    }

    /// <summary>Mounts the system read-only, with two devices: others can be mapped as memory that no limit counts.</summary>
    /// <param name="forCuda">Whether the worker uses NVIDIA's driver, which names its threads by writing to /proc.</param>
    private static IEnumerable<string> System(bool forCuda) =>
        [.. SystemFolders.SelectMany(ReadOnly), "--proc", "/proc",
            .. forCuda ? KernelSettings.SelectMany(ReadOnly) : ["--remount-ro", "/proc"],
            .. Devices.SelectMany(d => new[] { "--dev-bind", d, d }),
            "--dir", "/tmp"];

    /// <summary>
    /// Mounts the worker's folders. Later mounts cover earlier ones: first the site's folder is hidden under every path, then the worker's
    /// part of it is mounted again.
    /// </summary>
    private static IEnumerable<string> View(WorkerCommand command, JobFolder job, JobSpec spec, string site)
    {
        var linked = new LinkedSlides(spec, site);
        // bwrap refuses paths that this user cannot reach, and not only missing ones.
        var data = spec.Reads.Append(spec.CudaRuntime).Concat(WorkerEnvironment.ListLibraryFolders(spec)).OfType<string>()
            .Distinct(StringComparer.Ordinal).Where(p => Path.Exists(p) && !linked.Shows(p)).ToList();
        bool IsInSite(string path) => path.StartsWith(site + Path.DirectorySeparatorChar, StringComparison.Ordinal);
        var shown = linked.Targets.Concat(data.Where(p => !IsInSite(p))).Concat(command.Folders()).ToList();
        var hidden = shown.Select(p => Inside(p, site)).OfType<string>().Append(site).Distinct(StringComparer.Ordinal).ToList();
        return
        [
            .. shown.SelectMany(ReadOnly),
            .. hidden.SelectMany(h => new[] { "--tmpfs", h }),
            .. data.Where(IsInSite).SelectMany(ReadOnly),
            "--ro-bind", job.InFolder, job.InFolder, "--bind", job.OutFolder, job.OutFolder,
            .. ShowAsSuccessor(job),
            .. CardView.Of(spec),
            .. spec.Writes is { } written ? ["--bind", written, written] : Array.Empty<string>(),
            .. spec.Scratch is { } scratch && new FetchFolder(scratch) is var fetch
                ? ["--bind", fetch.Wanted, fetch.Wanted, .. ReadOnly(fetch.Fetched)] : Array.Empty<string>(),
            .. linked.FindAliases([.. SystemFolders, .. shown, .. data, site, job.InFolder, job.OutFolder, spec.Writes ?? site])
                .SelectMany(alias => new[] { "--symlink", alias.Value, alias.Key }),
            .. hidden.SelectMany(h => new[] { "--remount-ro", h }), "--remount-ro", "/",
        ];
    }

    /// <summary>Shows a review's folders under the paths that they get if its worker is kept (<see cref="ReviewWorker"/>).</summary>
    private static string[] ShowAsSuccessor(JobFolder job) =>
        job.Successor is { } study ? ["--ro-bind", job.InFolder, study.InFolder, "--bind", job.OutFolder, study.OutFolder] : [];

    /// <summary>Gets the path of a folder below a visible path, with links resolved; null when it is not below.</summary>
    private static string? Inside(string shown, string folder)
    {
        var below = Path.GetRelativePath(RealPath.Of(shown), RealPath.Of(folder));
        return below == "." ? shown : below.StartsWith("..", StringComparison.Ordinal) || Path.IsPathRooted(below) ? null
            : Path.Combine(shown, below);
    }

    private static IEnumerable<string> ReadOnly(string path) => ["--ro-bind-try", path, path];
}
