namespace Lamella.Pathology;

/// <summary>The result of loading a library that the user installs.</summary>
/// <param name="Handle">0 if it did not load.</param>
/// <param name="Cause">The loader's words if it did not load; null if they only say that it is missing.</param>
internal sealed record InstalledLibrary(nint Handle, string? Cause = null)
{
    /// <summary>Homebrew's folder on Apple silicon, which the loader does not search.</summary>
    private const string Homebrew = "/opt/homebrew/lib";

    /// <summary>Gets why it did not load, as the end of a sentence.</summary>
    public string Failure => Cause is null ? "is not installed." : $"does not load: {Cause}.";

    /// <summary>Loads the first of a library's versions that works.</summary>
    public static InstalledLibrary Load(string[] names)
    {
        if (OperatingSystem.IsMacOS())
            names = [.. names, .. names.Select(name => Path.Combine(Homebrew, name))];
        string? cause = null;
        foreach (var name in names)
        {
            try
            {
                return new InstalledLibrary(LoaderFault.Load(name));
            }
            catch (Exception fault) when (fault is DllNotFoundException or BadImageFormatException)
            {
                var answer = LoaderFault.Describe(fault);
                if (!LoaderFault.IsAbsent(name, answer))
                    cause ??= answer;
            }
        }

        return new InstalledLibrary(0, cause);
    }
}
