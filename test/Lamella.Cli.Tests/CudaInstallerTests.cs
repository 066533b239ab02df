namespace Lamella.Cli.Tests;

/// <summary>The runtime's files are there already, so nothing is downloaded.</summary>
public sealed class CudaInstallerTests : FolderTests
{
    [Fact]
    public async Task Libraries_are_copied_from_an_environment_once_it_has_them_all()
    {
        var cuda = Directory.CreateDirectory(PathOf("cuda")).FullName;
        foreach (var name in new[] { "", "_providers_shared", "_providers_cuda" })
            await File.WriteAllTextAsync(Path.Combine(cuda, $"libonnxruntime{name}.so"), "runtime");
        Add("libcudart.so.13", "libcublas.so.13", "libcublasLt.so.13", "libcurand.so.10", "libnvrtc.so.13", "libnvrtc-builtins.so.13.0");
        Task InstallAsync() => new CudaInstaller(cuda, TextWriter.Null).InstallAsync(PathOf("env"), CancellationToken.None);

        await Assert.ThrowsCodeAsync(ErrorCodes.FileMissing, InstallAsync, "libcudnn.so.9");
        Assert.Equal(3, Directory.GetFiles(cuda).Length);
        Add("libcudnn.so.9", "libcudnn_ops.so.9");
        await InstallAsync();

        Assert.Equal(11, Directory.GetFileSystemEntries(cuda).Length);
        Assert.All(new DirectoryInfo(cuda).GetFiles(), file => Assert.Null(file.LinkTarget));
        Assert.Equal("libcudnn.so.9", await File.ReadAllTextAsync(Path.Combine(cuda, "libcudnn.so.9")));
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
