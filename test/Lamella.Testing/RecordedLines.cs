using Xunit;

namespace Lamella.Testing;

/// <summary>Compares an interface that others rely on with its record in the repository.</summary>
internal static class RecordedLines
{
    /// <summary>Fails if lines are gone or new. Lines that start with # are comments.</summary>
    /// <param name="file">The record, from the repository's root.</param>
    /// <param name="found">The lines that describe the interface as it is.</param>
    public static void Compare(string file, IEnumerable<string> found)
    {
        var (recorded, current) = (File.ReadAllLines(Path.Combine(SharedData.RepositoryRoot, file)), found.ToList());
        var gone = recorded.Where(line => !line.StartsWith('#')).Except(current).Select(line => "- " + line);
        var added = current.Except(recorded).Select(line => "+ " + line);
        var differences = gone.Concat(added).OrderBy(line => line[2..], StringComparer.Ordinal).ToList();
        Assert.True(differences.Count == 0,
            $"The program differs from {file}. If that is intended, remove the lines with - and add those with +. "
                + "Stored data must still open, and a break of what the manual shows needs an upgrade step.\n"
                + string.Join('\n', differences));
    }
}
