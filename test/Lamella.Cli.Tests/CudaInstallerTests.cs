namespace Lamella.Cli.Tests;

/// <summary>A folder stands in for the package of ONNX Runtime, so nothing is downloaded.</summary>
public sealed class CudaInstallerTests : FolderTests
{
    private int downloads;

    public CudaInstallerTests()
    {
        Directory.CreateDirectory(PathOf("package"));
        foreach (var name in new[] { "", "_providers_shared", "_providers_cuda" })
            File.WriteAllText(PathOf("package", $"libonnxruntime{name}.so"), "runtime");
        Add("libcudart.so.13", "libcublas.so.13", "libcublasLt.so.13");
    }

    [Fact]
    public async Task Libraries_are_copied_from_an_environment_once_it_has_all_of_CUDA_and_cuDNN_only_if_it_is_there()
    {
        await Assert.ThrowsCodeAsync(ErrorCodes.FileMissing, () => InstallAsync(PathOf("env")), "libcurand.so.10");
        Assert.Empty(Directory.GetFiles(PathOf("cuda")));
        Add("libcurand.so.10");

        await InstallAsync(PathOf("env"));
        Assert.Equal(7, Directory.GetFiles(PathOf("cuda"), "lib*").Length);
        Add("libcudnn.so.9", "libcudnn_ops.so.9", "libnvrtc.so.13", "libnvrtc-builtins.so.13.0");
        await InstallAsync(PathOf("env"));

        Assert.Equal(11, Directory.GetFiles(PathOf("cuda"), "lib*").Length);
        Assert.All(new DirectoryInfo(PathOf("cuda")).GetFiles(), file => Assert.Null(file.LinkTarget));
        Assert.Equal("libcudnn.so.9", await File.ReadAllTextAsync(PathOf("cuda", "libcudnn.so.9")));
    }

    [Theory]
    [InlineData("libonnxruntime_providers_cuda.so", "runtime", "damaged")]
    [InlineData("installed.json", CudaRuntime.Version, "1.31.0")]
    public async Task An_intact_runtime_is_kept_and_a_damaged_or_outdated_one_is_replaced(string file, string before, string after)
    {
        Add("libcurand.so.10");
        await InstallAsync(PathOf("env"));
        await InstallAsync(environment: null);
        Assert.Equal(1, downloads);
        var path = PathOf("cuda", file);
        await File.WriteAllTextAsync(path, (await File.ReadAllTextAsync(path)).Replace(before, after));

        await InstallAsync(environment: null);

        Assert.Equal(2, downloads);
        Assert.Contains(before, await File.ReadAllTextAsync(path));
    }

    [Fact]
    public async Task A_runtime_without_a_record_is_kept_once_it_has_passed_the_test()
    {
        Add("libcurand.so.10");
        await InstallAsync(PathOf("env"));
        var installer = new CudaInstaller(PathOf("cuda"), TextWriter.Null);
        Assert.False(installer.IsUnrecorded);
        File.Delete(PathOf("cuda", "installed.json"));
        Assert.True(installer.IsUnrecorded);

        installer.RecordPresentFiles();
        await InstallAsync(environment: null);

        Assert.Equal(1, downloads);
    }

    private Task InstallAsync(string? environment)
    {
        var installer = new CudaInstaller(PathOf("cuda"), TextWriter.Null) { DownloadRuntime = Download };
        return installer.InstallAsync(environment, needsCudnn: false, CancellationToken.None);

        Task<string> Download(CancellationToken cancellation)
        {
            downloads++;
            return Task.FromResult(PathOf("package"));
        }
    }

    /// <summary>Adds libraries as conda does, each with a link to its full version.</summary>
    private void Add(params string[] names)
    {
        var folder = Directory.CreateDirectory(PathOf("env", "lib")).FullName;
        foreach (var name in names)
        {
            File.WriteAllText(Path.Combine(folder, $"{name}.1.2"), name);
            File.CreateSymbolicLink(Path.Combine(folder, name), $"{name}.1.2");
        }
    }
}
