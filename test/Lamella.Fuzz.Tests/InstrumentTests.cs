using System.Diagnostics;

namespace Lamella.Fuzz.Tests;

public sealed class InstrumentTests : FolderTests
{
    /// <summary><c>./lamella fuzz</c> begins with this step, which fails on assemblies that the launcher has precompiled.</summary>
    [Fact]
    [Trait("Tier", "long")]
    public async Task The_built_parsers_can_be_instrumented()
    {
        var configuration = new DirectoryInfo(AppContext.BaseDirectory).Name;
        var program = Path.Combine(SharedData.RepositoryRoot, "artifacts", "bin", "Lamella.Fuzz", configuration, "Lamella.Fuzz.dll");
        var folder = Directory.CreateDirectory(PathOf("instrumented")).FullName;

        using var process = Process.Start(ProgramRun.Dotnet, ["exec", program, "instrument", folder]);
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);

        Assert.Equal(0, process.ExitCode);
        Assert.Contains("Lamella.Pathology.dll", Directory.GetFiles(folder).Select(Path.GetFileName));
    }
}
