using System.ComponentModel;
using System.Diagnostics;

namespace Lamella.Cli;

/// <summary>
/// Collects ONNX Runtime's GPU package, CUDA and cuDNN in one folder. It copies the files, because a worker follows no link out of its
/// sandbox. Files that are there already are kept.
/// </summary>
/// <param name="said">Where the user reads what happens.</param>
internal sealed class CudaInstaller(string folder, TextWriter said)
{
    private const string Package = "Microsoft.ML.OnnxRuntime.Gpu.Linux@1.32.0";

    /// <summary>The last one marks the runtime as installed.</summary>
    private static readonly string[] OfRuntime =
        ["libonnxruntime_providers_shared.so", "libonnxruntime_providers_cuda.so", CardLibraries.CudaEncoders.Library];

    private static readonly string[] OfCuda =
        ["libcudart.so.13", "libcublasLt.so.13", "libcublas.so.13", "libcurand.so.10", "libnvrtc.so.13", "libcudnn.so.9"];

    /// <summary>Patterns of the libraries that those load later.</summary>
    private static readonly string[] Parts = ["libcudnn_*.so.9", "libnvrtc-builtins.so.13.?"];

    private static readonly string[] CondaPackages =
        ["cuda-version=13", "cuda-cudart", "cuda-nvrtc", "libcublas", "libcurand", "libcudnn=9"];

    private string Downloads => Path.Combine(folder, "downloads");

    /// <param name="environment">A folder below which CUDA and cuDNN lie; null to download them.</param>
    /// <exception cref="LamellaException">A program is missing, a download fails, or the environment lacks a library.</exception>
    public async Task InstallAsync(string? environment, CancellationToken cancellation)
    {
        if (!OperatingSystem.IsLinux())
            throw new LamellaException(ErrorCodes.UsageWrong, "NVIDIA GPUs are used only on Linux.", "On Windows, run Lamella in WSL.");
        if (environment is not null && !Directory.Exists(environment))
            throw new LamellaException(ErrorCodes.FileMissing, $"The folder '{environment}' does not exist.", "Correct --from.");

        DurableFile.CreateFolder(Downloads);
        if (environment is not null || !HasAll(OfCuda))
            Copy([.. Parts, .. OfCuda], environment ?? await DownloadCudaAsync(cancellation));
        if (!HasAll(OfRuntime))
            Copy(OfRuntime, await DownloadRuntimeAsync(cancellation));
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

    private bool HasAll(string[] names) => names.All(name => File.Exists(Path.Combine(folder, name)));

    private async Task<string> DownloadCudaAsync(CancellationToken cancellation)
    {
        said.WriteLine("Downloading CUDA and cuDNN from conda-forge, about 800 MB. NVIDIA's licence terms apply.");
        var target = Path.Combine(Downloads, "cuda");
        string[] words = ["create", "--quiet", "--yes", "--prefix", target, "--override-channels", "-c", "conda-forge", .. CondaPackages];
        var start = new ProcessStartInfo("micromamba", words);

        // A cluster's login node has no driver, and the cache is deleted with the downloads.
        start.Environment["CONDA_OVERRIDE_CUDA"] = "13";
        start.Environment["MAMBA_ROOT_PREFIX"] = Path.Combine(Downloads, "cache");
        await RunAsync(start, "Install micromamba, or name an environment that has CUDA 13 and cuDNN 9: --from FOLDER", cancellation);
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
    private void Copy(string[] patterns, string source)
    {
        var search = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 8 };
        var files = Directory.GetFiles(source, "lib*.so*", search).Where(file => !file.Contains("/stubs/") && !file.Contains("arm64"));
        var found = patterns.Select(pattern => (Pattern: pattern, Files: files.Where(file => Matches(pattern, file)).ToList())).ToList();
        if (found.FindAll(library => library.Files.Count == 0) is [_, ..] missing)
        {
            var names = string.Join(", ", missing.Select(library => library.Pattern));
            throw new LamellaException(ErrorCodes.FileMissing, $"'{source}' lacks these libraries: {names}.",
                "Name an environment with CUDA 13 and cuDNN 9, or leave out --from.");
        }

        foreach (var file in found.SelectMany(library => library.Files).DistinctBy(Path.GetFileName))
        {
            using var content = File.OpenRead(file);
            DurableFile.Replace(Path.Combine(folder, Path.GetFileName(file)), content.CopyTo);
        }

        static bool Matches(string pattern, string file) =>
            System.IO.Enumeration.FileSystemName.MatchesSimpleExpression(pattern, Path.GetFileName(file), ignoreCase: false);
    }
}
