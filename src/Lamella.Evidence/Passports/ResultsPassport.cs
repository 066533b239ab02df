namespace Lamella.Evidence;

/// <summary>Finds the model in the folder of a study's results, or the reason why the study has no model.</summary>
public static class ResultsPassport
{
    /// <summary>Name of the model's folder.</summary>
    public const string FolderName = "passport";

    /// <summary>Name of the file that says why a simulated study has no model.</summary>
    public const string ReasonName = "no-passport.txt";

    /// <summary>Gets the model's folder if <paramref name="folder"/> contains a study's results; otherwise the folder itself.</summary>
    /// <exception cref="LamellaException">The results have no model (<see cref="ErrorCodes.FileMissing"/>).</exception>
    public static string Find(string folder) =>
        !File.Exists(Path.Combine(folder, ResultsFile.ResultsName)) || File.Exists(Path.Combine(folder, PassportFolder.Facts)) ? folder
        : GetMissingReason(folder) is { } reason
            ? throw new LamellaException(ErrorCodes.FileMissing, $"The results in '{folder}' have no model with a passport.", reason)
        : Path.Combine(folder, FolderName);

    /// <summary>Says where the model of a simulated study is, or why it is missing.</summary>
    public static string Describe(string results) => GetMissingReason(results) is { } reason ? $"No model for other patients. {reason}"
        : $"Model: {Path.Combine(results, FolderName)} (simulated, signed by no federation)";

    /// <summary>Gets whether the passport in a study's results has exact sums. A damaged one with any sums counts too.</summary>
    internal static bool HasExactSums(string results)
    {
        var folder = Path.Combine(results, FolderName);
        if (!File.Exists(Path.Combine(folder, StartSpec.ScalingName)))
            return false;
        try
        {
            return PassportFolder.Open(folder).HasExactSums;
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.PassportInvalid or ErrorCodes.FileMissing)
        {
            return true;
        }
    }

    private static string? GetMissingReason(string results)
    {
        if (File.Exists(Path.Combine(results, FolderName, PassportFolder.Facts)))
            return null;
        using var file = JobFolder.OpenRegularFile(Path.Combine(results, ReasonName));
        if (file is null)
            return "After a simulation, repeat 'simulate': it adds the model, and keeps the present report in the folder 'earlier'. "
                + "After a study between hospitals: ./lamella study fetch STUDY --at FOLDER --out RESULTS";
        using var reader = new StreamReader(file);
        return EventDescriber.Plain(reader.ReadLine() ?? "");
    }
}
