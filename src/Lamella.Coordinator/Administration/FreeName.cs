namespace Lamella.Coordinator;

/// <summary>Chooses the short name of a study that follows from another.</summary>
internal static class FreeName
{
    /// <summary>Joins a name and a suffix, and adds a number if that is in use. A long name is cut to leave room for both.</summary>
    public static string Choose(string name, string suffix, IEnumerable<string> used)
    {
        var taken = used.ToHashSet();
        for (var number = 1; ; number++)
        {
            var end = number == 1 ? suffix : $"{suffix}-{number}";
            var candidate = name[..Math.Min(name.Length, SiteId.MaxLength - end.Length)] + end;
            if (!taken.Contains(candidate))
                return candidate;
        }
    }
}
