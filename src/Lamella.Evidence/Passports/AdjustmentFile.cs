namespace Lamella.Evidence;

/// <summary>Keeps a hospital's <see cref="RiskAdjustment"/> beside a passport, which stays as it was signed.</summary>
internal static class AdjustmentFile
{
    /// <summary>Gets what ties an adjustment to the weights in a passport's folder.</summary>
    public static string Identify(string passport) =>
        Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(Path.Combine(passport, StartSpec.ModelName))));

    public static string Beside(string passport) => Path.GetFullPath(Path.Combine(passport, "..", RiskAdjustment.FileName));

    public static void Write(string file, RiskAdjustment adjustment) => JsonFile.Replace(file, adjustment, JsonSerializerOptions.Web);

    /// <summary>Reads an adjustment; null if the file is missing.</summary>
    /// <exception cref="LamellaException">The file is damaged.</exception>
    public static RiskAdjustment? Read(string file) =>
        JsonFile.Read<RiskAdjustment>(file, JsonSerializerOptions.Web, "Delete the file, and adjust the risks again.");

    /// <summary>Reads an adjustment; null if the file is missing, or was not fitted to the passport's model.</summary>
    /// <exception cref="LamellaException">The file is damaged.</exception>
    public static RiskAdjustment? Read(string file, string passport)
    {
        var adjustment = Read(file);
        return adjustment is not null && adjustment.Model == Identify(passport) ? adjustment : null;
    }
}
