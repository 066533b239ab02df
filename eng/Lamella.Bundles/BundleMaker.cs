using System.Reflection;

namespace Lamella.Bundles;

/// <summary>
/// Creates the archive that installs a site or the coordinator on Linux without a network: (1) check disk space and key, (2) publish
/// the program with its runtime, (3) copy slide library and bubblewrap, (4) add installer, service and documentation, (5) list components,
/// (6) hash and sign, (7) pack, and sign the archive too.
/// </summary>
internal static class BundleMaker
{
    private static string Version =>
        typeof(BundleMaker).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;

    /// <summary>Creates the archive and then replaces an existing one.</summary>
    /// <param name="say">Receives a message for each step.</param>
    /// <exception cref="LamellaException">Disk space, a tool, a library or the SDK is missing, or the build failed.</exception>
    public static async Task<BundleResult> MakeAsync(BundleRequest request, Action<string> say, CancellationToken cancellation)
    {
        // 1
        var tree = SourceTree.Find();
        var role = request.Role;
        Directory.CreateDirectory(tree.Artifacts);
        Directory.CreateDirectory(Path.GetDirectoryName(request.Output)!);
        BundleRoom.Require(tree.Artifacts, role.Megabytes);
        BundleRoom.Require(Path.GetDirectoryName(request.Output)!, role.Megabytes);
        using var kept = request.KeyFile is { } file ? BundleKey.Read(file) : null;
        if (kept is null)
            BundleKey.RequireNone(request.FreshKeyFile);
        var time = await tree.TimeAsync(cancellation);
        var name = $"lamella-{Version}-{role.Name}-{ProgramPublisher.Runtime}";
        var stage = Emptied(Path.Combine(tree.Artifacts, "stage", role.Name));

        // 2
        say($"Publishing {role.Project} with its runtime. This can take several minutes ...");
        var program = Path.Combine(stage, "program");
        var packages = NuGetComponents.Read(await ProgramPublisher.PublishAsync(tree, role, program, cancellation));
        var mklLicence = role.HasSlides ? await MklLicence.FetchAsync(tree, say, cancellation) : [];
        List<Component> components = [.. packages, .. packages.SelectMany(package => EmbeddedComponents.Of(package, mklLicence))];

        // 3
        if (role.HasSlides)
        {
            say("Copying the slide library and its dependencies ...");
            components.AddRange(await SystemLibraries.CopyAsync(program, cancellation));
            components.Add(await WorkerLock.CopyAsync(stage, cancellation));
        }

        OldestSystem.Require(stage);

        // 4, 5
        BundleFrame.Write(tree, role, Version, stage);
        LicenceFolder.Write(components, await StandardLicences.FetchAsync(tree, cancellation), stage);
        await File.WriteAllBytesAsync(Path.Combine(stage, "sbom.spdx.json"), SpdxDocument.Write(name, Version, time, components),
            cancellation);

        // 6
        say("Signing and packing ...");
        var sums = ChecksumFile.Of(stage);
        using var fresh = kept is null ? BundleKey.Create(request.FreshKeyFile) : null;
        var key = kept ?? fresh!;
        await File.WriteAllBytesAsync(Path.Combine(stage, ChecksumFile.Name), sums, cancellation);
        await File.WriteAllBytesAsync(Path.Combine(stage, ChecksumFile.SignatureName), key.Sign(sums), cancellation);

        // 7
        var (bytes, sha256) = await PackAsync(request, stage, name, time, cancellation);
        await File.WriteAllBytesAsync(request.SignatureFile, key.SignHash(Convert.FromHexString(sha256)), cancellation);
        await File.WriteAllTextAsync(request.PublicKeyFile, key.PublicPem, cancellation);
        Directory.Delete(stage, recursive: true);
        return new BundleResult(name, bytes, sha256, key.Fingerprint, components);
    }

    /// <summary>Names of the programs that the site starts.</summary>
    private const string WorkerProgram = "Lamella.Worker.Program", FetcherProgram = "Lamella.Fetcher";

    private static async Task<(long Bytes, string Sha256)> PackAsync(BundleRequest request, string stage, string name, DateTimeOffset time,
        CancellationToken cancellation)
    {
        var beside = request.Output + ".part";
        try
        {
            string[] scripts = [BundleFrame.Installer, BundleFrame.Setup, BundleFrame.Wrapper];
            string[] programs = [request.Role.Project, request.Role.Service, WorkerProgram, FetcherProgram];
            string[] executable = [.. scripts, WorkerLock.Place, .. programs.Select(program => $"program/{program}")];
            await using (var archive = File.Create(beside))
                await BundleArchive.WriteAsync(stage, name, executable, time, archive, cancellation);
            await using var written = File.OpenRead(beside);
            var result = (written.Length, Convert.ToHexStringLower(await SHA256.HashDataAsync(written, cancellation)));
            File.Move(beside, request.Output, overwrite: true);
            return result;
        }
        catch
        {
            File.Delete(beside);
            throw;
        }
    }

    private static string Emptied(string folder)
    {
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
        return Directory.CreateDirectory(folder).FullName;
    }
}
