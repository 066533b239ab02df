using System.IO.Compression;

namespace Lamella.Evidence;

/// <summary>Names and opens the zip file in which a site gets a passport from its coordinator.</summary>
/// <remarks>The coordinator signs it for each request, so the site starts at offset 0, and checks the signature, not a hash.</remarks>
internal static class PassportArchive
{
    /// <summary>Room for protocol, card, scale and facts, in bytes.</summary>
    private const long MaxTextBytes = 16 << 20;

    /// <summary>Gets the name by which a site asks for it.</summary>
    /// <param name="study">The study's hash.</param>
    /// <param name="model">The model; null in a study with one.</param>
    public static string NameOf(string study, string? model) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"passport/{study}/{model}")));

    /// <summary>Gets the maximum size of the archive and of each file in it; the ONNX file repeats weights and scale.</summary>
    public static long GetMaxBytes(StudyProtocol protocol)
    {
        var weights = protocol.EachModel().Max(model => (long)UpdateLayout.ShapeOf(model).Finished.TotalCount);
        return MaxTextBytes + (4 * weights * sizeof(float));
    }

    /// <summary>Extracts a passport into a folder, and checks it.</summary>
    /// <exception cref="LamellaException">The archive or the passport is invalid.</exception>
    public static PassportFolder Extract(string file, string folder, StudyProtocol protocol)
    {
        DurableFile.CreateFolder(folder);
        try
        {
            using var archive = ZipFile.OpenRead(file);
            var expected = PassportFolder.FileNames.ToHashSet();
            foreach (var entry in archive.Entries)
            {
                using var content = expected.Remove(entry.FullName) && entry.Length <= GetMaxBytes(protocol) ? entry.Open()
                    : throw new InvalidDataException("It contains an unexpected file.");
                DurableFile.Replace(Path.Combine(folder, entry.FullName), content.CopyTo);
            }
        }
        catch (InvalidDataException fault)
        {
            throw new LamellaException(ErrorCodes.PassportInvalid, $"The archive of the model's passport is invalid. {fault.Message}",
                "Ask the coordinator's administrator what was sent.", fault);
        }

        return PassportFolder.Open(folder);
    }
}
