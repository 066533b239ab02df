using System.ComponentModel;
using System.Diagnostics;
using System.IO.Enumeration;

namespace Lamella.Cli;

/// <summary>
/// Collects ONNX Runtime's GPU package, CUDA and cuDNN in one folder. It copies the files, because a worker follows no link out of its
/// sandbox. It records their hashes, and replaces what is outdated or damaged.
/// </summary>
/// <param name="said">Where the user reads what happens.</param>
internal sealed class CudaInstaller(string folder, TextWriter said)
{
    private const string Package = $"Microsoft.ML.OnnxRuntime.Gpu.Linux@{CudaRuntime.Version}";

    /// <summary>Its last file marks the runtime as installed.</summary>
    private static readonly Part Runtime =
        new(Package, ["libonnxruntime_providers_shared.so", "libonnxruntime_providers_cuda.so", CardLibraries.CudaEncoders.Library], []);

    private static readonly Part Cuda = new("CUDA 13", ["libcudart.so.13", "libcublasLt.so.13", "libcublas.so.13", "libcurand.so.10"],
        ["cuda-cudart", "libcublas", "libcurand"]);

    private static readonly Part Cudnn =
        new("cuDNN 9", ["libnvrtc-builtins.so.13.?", "libnvrtc.so.13", "libcudnn_*.so.9", CudaRuntime.Cudnn], ["cuda-nvrtc", "libcudnn=9"]);

    /// <summary>Gets what fetches ONNX Runtime's package, and returns its folder. Default: NuGet.</summary>
    public Func<CancellationToken, Task<string>> DownloadRuntime { get => field ?? DownloadRuntimeAsync; init; }

    /// <summary>Gets whether the folder has a runtime whose hashes are unknown, such as one that was copied there.</summary>
    public bool IsUnrecorded => !File.Exists(RecordFile) && Tested.All(part => part.Patterns.All(name => File.Exists(PathOf(name))));

    /// <summary>Gets the parts that the test tile needs.</summary>
    private static Part[] Tested => [Cuda, Runtime];

    /// <summary>Gets the file with the hashes of each part's files.</summary>
    private string RecordFile => Path.Combine(folder, "installed.json");

    private string Downloads => Path.Combine(folder, "downloads");

    /// <summary>Keeps an unrecorded runtime that has encoded the test tile.</summary>
    public void RecordPresentFiles() => JsonFile.Replace(RecordFile,
        Tested.ToDictionary(part => part.Name, part => part.Patterns.ToDictionary(name => name, name => FileDigest.Sha256(PathOf(name)))));

    /// <param name="environment">A folder below which CUDA and cuDNN lie; null to download them.</param>
    /// <param name="needsCudnn">Whether an encoder has convolutions. Otherwise cuDNN is only kept, or taken from the environment.</param>
    /// <exception cref="LamellaException">A program is missing, a download fails, or the environment lacks a library.</exception>
    public async Task InstallAsync(string? environment, bool needsCudnn, CancellationToken cancellation)
    {
        if (!OperatingSystem.IsLinux())
            throw new LamellaException(ErrorCodes.UsageWrong, "NVIDIA GPUs are used only on Linux.", "On Windows, run Lamella in WSL.");
        if (environment is not null && !Directory.Exists(environment))
            throw new LamellaException(ErrorCodes.FileMissing, $"The folder '{environment}' does not exist.", "Correct --from.");

        DurableFile.CreateFolder(Downloads);
        if (environment is null)
        {
            List<Part> wanted = needsCudnn || ReadRecord().ContainsKey(Cudnn.Name) ? [Cuda, Cudnn] : [Cuda];
            var missing = wanted.FindAll(part => !IsIntact(part));
            if (missing.Count > 0)
                Copy(missing, await DownloadCudaAsync(missing, cancellation));
        }
        else
        {
            var hasCudnn = Find(CudaRuntime.Cudnn, ListLibraries(environment)).Count > 0;
            Copy(hasCudnn ? [Cuda, Cudnn] : [Cuda], environment);
        }

        if (!IsIntact(Runtime))
            Copy([Runtime], await DownloadRuntime(cancellation));
        Directory.Delete(Downloads, recursive: true);
    }

    /// <param name="remedy">What to do if the program is missing.</param>
    private static async Task RunAsync(ProcessStartInfo start, string remedy, CancellationToken cancellation)
    {
        try
        {
            using var process = Process.Start(start)!;
            using var stopping = cancellation.Register(() => process.Kill(entireProcessTree: true));
            await process.WaitForExitAsync(cancellation);
            if (process.ExitCode != 0)
            {
                throw new LamellaException(ErrorCodes.DownloadFailed, $"{start.FileName} has failed with the exit code {process.ExitCode}.",
                    "Read its message above. Check the network, HTTPS_PROXY and the disk, then repeat the command.");
            }
        }
        catch (Win32Exception fault)
        {
            throw new LamellaException(ErrorCodes.FileMissing, $"The program {start.FileName} is not installed.", remedy, fault);
        }
    }

    private static string[] ListLibraries(string source)
    {
        var search = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 8 };
        return [.. Directory.GetFiles(source, "lib*.so*", search).Where(file => !file.Contains("/stubs/") && !file.Contains("arm64"))];
    }

    private static List<string> Find(string pattern, string[] files) =>
        [.. files.Where(file => FileSystemName.MatchesSimpleExpression(pattern, Path.GetFileName(file), ignoreCase: false))];

    private string PathOf(string name) => Path.Combine(folder, name);

    private Dictionary<string, Dictionary<string, string>> ReadRecord()
    {
        try
        {
            return JsonFile.Read<Dictionary<string, Dictionary<string, string>>>(RecordFile) ?? [];
        }
        catch (LamellaException)
        {
            // Without a record, everything is installed again.
            return [];
        }
    }

    private bool IsIntact(Part part)
    {
        if (!ReadRecord().TryGetValue(part.Name, out var hashes))
            return false;
        return hashes.All(file => HasHash(PathOf(file.Key), file.Value));

        static bool HasHash(string path, string sha256) => File.Exists(path) && FileDigest.Sha256(path) == sha256;
    }

    private async Task<string> DownloadCudaAsync(List<Part> parts, CancellationToken cancellation)
    {
        var names = string.Join(" and ", parts.Select(part => part.Name));
        said.WriteLine($"Downloading {names} from conda-forge. NVIDIA's licence terms apply.");
        var target = Path.Combine(Downloads, "cuda");
        string[] packages = ["cuda-version=13", .. parts.SelectMany(part => part.CondaPackages)];
        string[] words = ["create", "--quiet", "--yes", "--prefix", target, "--override-channels", "-c", "conda-forge", .. packages];
        var start = new ProcessStartInfo("micromamba", words);

        // A cluster's login node has no driver, and the cache is deleted with the downloads.
        start.Environment["CONDA_OVERRIDE_CUDA"] = "13";
        start.Environment["MAMBA_ROOT_PREFIX"] = Path.Combine(Downloads, "cache");
        await RunAsync(start, "Install micromamba, or name an environment that has CUDA 13: --from FOLDER", cancellation);
        return target;
    }

    private async Task<string> DownloadRuntimeAsync(CancellationToken cancellation)
    {
        said.WriteLine($"Downloading {Package} from NuGet, about 250 MB");
        var target = Path.Combine(Downloads, "runtime");

        // SDKs have this command from 10.0.200 on, so every SDK that can build or install Lamella has it.
        var start = new ProcessStartInfo("dotnet", ["package", "download", Package, "--output", target, "--verbosity", "quiet"]);
        await RunAsync(start, "Install the .NET 11 SDK (docs/guides/administrator/install.md).", cancellation);
        return target;
    }

    /// <summary>Finds all libraries before it copies one, in their order.</summary>
    private void Copy(List<Part> parts, string source)
    {
        var files = ListLibraries(source);
        var missing = parts.SelectMany(part => part.Patterns).Where(pattern => Find(pattern, files).Count == 0).ToList();
        if (missing.Count > 0)
        {
            throw new LamellaException(ErrorCodes.FileMissing, $"'{source}' lacks these libraries: {string.Join(", ", missing)}.",
                "Name an environment with CUDA 13, or leave out --from.");
        }

        var record = ReadRecord();
        foreach (var part in parts)
        {
            var chosen = part.Patterns.SelectMany(pattern => Find(pattern, files)).DistinctBy(Path.GetFileName).ToList();
            foreach (var file in chosen)
            {
                using var content = File.OpenRead(file);
                DurableFile.Replace(Path.Combine(folder, Path.GetFileName(file)), content.CopyTo);
            }

            record[part.Name] = chosen.ToDictionary(file => Path.GetFileName(file), file => FileDigest.Sha256(file));
            JsonFile.Replace(RecordFile, record);
        }
    }

    /// <param name="Name">Its name, with its version.</param>
    /// <param name="Patterns">The names of its files, with wildcards.</param>
    private sealed record Part(string Name, string[] Patterns, string[] CondaPackages);
}
