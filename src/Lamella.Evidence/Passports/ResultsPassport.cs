namespace Lamella.Evidence;

/// <summary>Finds the model in the folder of a study's results, or the reason why the study has no model.</summary>
internal static class ResultsPassport
{
    /// <summary>Name of the model's folder.</summary>
    public const string FolderName = "passport";

    /// <summary>Name of the file that says why a simulated study has no model.</summary>
    public const string ReasonName = "no-passport.txt";

    /// <summary>Name of the results within the folder of a pilot or a validation.</summary>
    internal const string ResultsFolderName = "results";

    /// <summary>Gets the model's folder within a study's results, a pilot or a validation; otherwise the folder itself.</summary>
    /// <exception cref="LamellaException">The results have no model (<see cref="ErrorCodes.FileMissing"/>).</exception>
    public static string Find(string folder)
    {
        if (File.Exists(Path.Combine(folder, PassportFolder.Facts)))
            return folder;

        var own = Path.Combine(folder, FolderName);
        if (HasResults(folder))
        {
            if (GetMissingReason(folder) is { } reason)
                throw new LamellaException(ErrorCodes.FileMissing, $"The results in '{folder}' have no model with a passport.", reason);
            return own;
        }

        // A validation has a copy of the passport that it tested.
        if (File.Exists(Path.Combine(own, PassportFolder.Facts)))
            return own;
        var results = FindResults(folder);
        return results == folder ? folder : Find(results);
    }

    /// <summary>Gets the finished results within the folder of a pilot or a validation; otherwise the folder itself.</summary>
    /// <exception cref="LamellaException">It is a pilot whose training has not ended.</exception>
    internal static string FindResults(string folder)
    {
        var inner = Path.Combine(folder, ResultsFolderName);
        if (HasResults(folder))
            return folder;
        if (HasResults(inner))
            return inner;
        if (!File.Exists(Path.Combine(folder, SlideStoreFolder.PilotName)))
            return folder;

        throw new LamellaException(ErrorCodes.FileMissing, $"The pilot in '{folder}' is not finished.",
            "Repeat its command. If it had results before, they are in its folder 'earlier'.");
    }

    /// <summary>Says where the model of a simulated study is, or why it is missing.</summary>
    public static string Describe(string results, StudySetting setting)
    {
        if (GetMissingReason(results) is { } reason)
            return $"No model for other patients. {reason}";

        var origin = setting is { IsJoint: true, IsPooled: false } ? " (simulated, signed by no federation)" : "";
        return $"Model: {Path.Combine(results, FolderName)}{origin}";
    }

    /// <summary>Says why the passport in a simulation's results must be replaced; null if it can stay.</summary>
    internal static string? FindReplacementReason(string results)
    {
        const string ExactSums = "The passport in this folder has exact sums, from which patients can be recognised. It gets sums with "
            + "noise.";
        const string FalseGuarantee = "The passport in this folder promises differential privacy, which a simulation does not have. It "
            + "is corrected.";
        var folder = Path.Combine(results, FolderName);
        if (!Directory.Exists(folder))
            return null;
        try
        {
            var passport = PassportFolder.Open(folder);
            if (passport.HasExactSums)
                return ExactSums;
            return passport.HasFalseGuarantee ? FalseGuarantee : null;
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.PassportInvalid or ErrorCodes.FileMissing)
        {
            // Nobody can tell whether the sums of a damaged passport have noise.
            return File.Exists(Path.Combine(folder, StartSpec.ScalingName)) ? ExactSums : null;
        }
    }

    private static bool HasResults(string folder) => File.Exists(Path.Combine(folder, ResultsFile.ResultsName));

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
