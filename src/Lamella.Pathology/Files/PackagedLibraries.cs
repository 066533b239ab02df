using Microsoft.Data.Sqlite;

namespace Lamella.Pathology;

/// <summary>Tries the native libraries that come with Lamella's packages for pictures, encoders and stores.</summary>
internal static class PackagedLibraries
{
    /// <summary>Calls each library, and gets a sentence for each that does not load.</summary>
    public static ImmutableArray<string> ListFaults()
    {
        string?[] faults =
        [
            Try("libvips", () => NetVips.NetVips.Version(0, fromModule: false)),
            Try("ONNX Runtime", OnnxSession.StartRuntime),
            Try("SQLite", () => new SqliteConnection().Dispose()),
        ];
        return [.. faults.OfType<string>()];
    }

    private static string? Try(string name, Action call)
    {
        try
        {
            call();
            return null;
        }
        catch (Exception fault) when (LoaderFault.Find(fault) is not null)
        {
            return $"{name} does not load: {LoaderFault.Describe(fault)}.";
        }
    }
}
