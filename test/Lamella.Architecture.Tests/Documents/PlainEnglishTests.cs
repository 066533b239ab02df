using System.Text.RegularExpressions;

namespace Lamella.Architecture.Tests;

public sealed class PlainEnglishTests
{
    private const int MaxLineLength = 140;

    private static readonly string Root = SharedData.RepositoryRoot;
    private static readonly string[] Texts = [".cs", ".md", ".yaml", ".json"];

    /// <summary>eng/banned-idioms.txt has the idioms, and what to write instead.</summary>
    [Fact]
    public void No_text_has_a_banned_idiom()
    {
        var idioms = File.ReadLines(Path.Combine(Root, "eng", "banned-idioms.txt"))
            .Where(line => line.Length > 0 && line[0] != '#').Select(line => line.Split('\t'))
            .Select(fields => (Pattern: new Regex(fields[0], RegexOptions.Compiled), Instead: fields[1])).ToList();
        var hits = Files("src", "test", "docs", "samples").Append("README.md")
            .Where(file => Texts.Contains(Path.GetExtension(file)))
            .SelectMany(file => Lines(file).SelectMany(line => idioms.Where(idiom => idiom.Pattern.IsMatch(line.Text))
                .Select(idiom => $"{file}:{line.Number}: \"{idiom.Pattern.Match(line.Text).Value}\"; write: {idiom.Instead}")));
        AssertNone(hits);
    }

    /// <summary>The analyzer of the build does not look at comments.</summary>
    [Fact]
    public void No_line_of_code_is_too_long() =>
        AssertNone(Files("src", "test", "eng", "bench").Where(file => file.EndsWith(".cs", StringComparison.Ordinal))
            .SelectMany(file => Lines(file).Where(line => line.Text.Length > MaxLineLength)
                .Select(line => $"{file}:{line.Number}: {line.Text.Length} characters; at most {MaxLineLength}")));

    /// <summary>People see every hash in the same length.</summary>
    [Fact]
    public void No_hash_is_shortened_by_hand() => AssertNone(Files("src").Where(file => file.EndsWith(".cs", StringComparison.Ordinal))
        .SelectMany(file => Lines(file).Where(line => line.Text.Contains("[..12]", StringComparison.Ordinal))
            .Select(line => $"{file}:{line.Number}: use Readable.Hash")));

    private static IEnumerable<string> Files(params string[] folders) =>
        folders.SelectMany(folder => Directory.EnumerateFiles(Path.Combine(Root, folder), "*", SearchOption.AllDirectories))
            .Select(file => Path.GetRelativePath(Root, file).Replace('\\', '/'))
            .Where(file => !file.Contains("/obj/"));

    private static IEnumerable<(int Number, string Text)> Lines(string file) =>
        File.ReadLines(Path.Combine(Root, file)).Select((text, index) => (index + 1, text));

    private static void AssertNone(IEnumerable<string> hits)
    {
        var all = hits.ToList();
        Assert.True(all.Count == 0, string.Join('\n', all));
    }
}
