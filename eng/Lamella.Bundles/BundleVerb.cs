using System.CommandLine;

namespace Lamella.Bundles;

/// <summary><c>bundle --role site|coordinator --out FILE.tar.gz</c>: creates an archive that installs without a network.</summary>
internal static class BundleVerb
{
    private const string Ending = ".tar.gz";

    public static Command Create()
    {
        var role = new Option<string>("--role") { Description = "site or coordinator.", Required = true };
        var output = new Option<string>("--out")
        {
            Description = "The archive, FILE.tar.gz. Its signature and the public key are written next to it.",
            Required = true
        };
        var key = new Option<string?>("--key")
        {
            Description = "Private key (PEM, P-256) for the signature. Default: create a new key next to the archive."
        };
        var command = new Command("bundle",
            "Create a signed archive that installs a site or a coordinator on Linux without a network.") { role, output, key };
        command.SetAction(async (parsed, cancellation) =>
        {
            var file = parsed.GetRequiredValue(output);
            if (!file.EndsWith(Ending, StringComparison.Ordinal) || Directory.Exists(file))
                throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid archive name: '{file}'.", $"Use --out FILE{Ending}.");
            var request = new BundleRequest(BundleRole.Of(parsed.GetRequiredValue(role)), Path.GetFullPath(file), parsed.GetValue(key));
            var text = parsed.InvocationConfiguration.Output;
            Tell(request, await BundleMaker.MakeAsync(request, text.WriteLine, cancellation), text);
        });
        return command;
    }

    private static void Tell(BundleRequest request, BundleResult made, TextWriter text)
    {
        var (archive, key) = (Path.GetFileName(request.Output), Path.GetFileName(request.PublicKeyFile));
        text.WriteLine($"Archive: {request.Output}  ({made.Bytes / 1e6:F0} MB)");
        text.WriteLine($"SHA-256: {made.Sha256}");
        text.WriteLine($"Public key: {request.PublicKeyFile}");
        text.WriteLine($"Fingerprint: {made.Fingerprint}");
        if (request.KeyFile is null)
            text.WriteLine($"New private key: {request.FreshKeyFile}. Never send it. Keep it to sign later bundles (--key), or delete it.");
        text.WriteLine();
        text.WriteLine("Send the archive, its signature and the public key. Send the fingerprint separately, for example by "
            + "telephone. The recipient runs:");
        text.WriteLine($"  openssl pkey -pubin -in {key} -outform DER | sha256sum     # the fingerprint");
        var signature = Path.GetFileName(request.SignatureFile);
        text.WriteLine($"  openssl dgst -sha256 -verify {key} -signature {signature} {archive} && tar -xzf {archive}");
        text.WriteLine($"  sudo {made.Name}/{BundleFrame.Setup}");
        var unknown = made.Components.Where(c => c.Licence == Component.Unknown).ToList();
        if (unknown.Count == 0)
            return;
        text.WriteLine();
        text.WriteLine("Packages without licence information. Check them before you distribute the bundle:");
        foreach (var component in unknown)
            text.WriteLine($"  {component.Name} {component.Version}");
    }
}
