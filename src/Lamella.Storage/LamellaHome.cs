namespace Lamella.Storage;

/// <summary>Finds the folder for data that Lamella keeps between studies.</summary>
internal static class LamellaHome
{
    /// <summary>The environment variable for the folder.</summary>
    public const string Variable = "LAMELLA_HOME";

    /// <summary>Gets the folder of the registered encoders.</summary>
    public static string Encoders => Path.Combine(Folder(), "encoders");

    /// <summary>
    /// <c>LAMELLA_HOME</c>; else <c>lamella</c> in <c>XDG_DATA_HOME</c> or <c>~/.local/share</c>, and on other systems in the user's local
    /// application data.
    /// </summary>
    /// <exception cref="LamellaException">The user has no home folder and the variable is not set.</exception>
    public static string Folder()
    {
        if (Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } named)
            return Path.GetFullPath(named);
        var data = Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify);
        return data.Length > 0
            ? Path.Combine(data, "lamella")
            : throw new LamellaException(ErrorCodes.UsageWrong, "This user has no home folder.",
                $"Set the environment variable {Variable} to a folder.");
    }
}
