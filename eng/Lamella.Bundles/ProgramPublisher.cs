namespace Lamella.Bundles;

/// <summary>Publishes a program with its runtime.</summary>
internal static class ProgramPublisher
{
    /// <summary>The platform of bundles.</summary>
    public const string Runtime = "linux-x64";

    /// <summary>Publishes a role's project into a folder.</summary>
    /// <returns>The restore's <c>project.assets.json</c>, which lists all packages.</returns>
    /// <exception cref="LamellaException">The SDK is missing, or the build failed.</exception>
    public static async Task<string> PublishAsync(SourceTree tree, BundleRole role, string folder, CancellationToken cancellation)
    {
        var dotnet = Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") is { Length: > 0 } named ? named : "dotnet";
        var (exit, sdks) = await ChildProgram.TryRunAsync(dotnet, ["--list-sdks"], cancellation);

        // This program runs on the release of .NET that Lamella is built for.
        var major = Environment.Version.Major;
        if (exit != 0 || !sdks.Split('\n').Any(line => line.StartsWith($"{major}.", StringComparison.Ordinal)))
            throw BundleFault.Of($"The .NET {major} SDK is not installed.",
                $"Install the .NET {major} SDK (docs/guides/administrator/install.md), then repeat the command.");

        // Debug files contain paths of the build machine. Analyzers change no output, and run with the tests.
        // Precompiled code spares every worker most of its start.
        await ChildProgram.RunAsync(dotnet,
        [
            "publish", Path.Combine(tree.Root, "src", role.Project), "-c", "Release", "-r", Runtime, "--self-contained", "-o", folder,
            $"-p:ArtifactsPath={tree.Artifacts}", "-p:DebugType=none", "-p:ContinuousIntegrationBuild=true", "-p:RunAnalyzers=false",
            "-p:IsBundle=true", "-p:PublishReadyToRun=true", "-nologo", "-v:minimal",
        ], "Correct the error, then repeat the command. If packages are missing, run it once with network access.", cancellation);
        return Path.Combine(tree.Artifacts, "obj", role.Project, "project.assets.json");
    }
}
