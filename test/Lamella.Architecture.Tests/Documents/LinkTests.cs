using System.Text.RegularExpressions;

namespace Lamella.Architecture.Tests;

public sealed partial class LinkTests
{
    private static readonly string Root = SharedData.RepositoryRoot;

    [Fact]
    public void Links_between_pages_lead_somewhere()
    {
        string[] folders = ["docs", "src", "bench", "samples"];
        var below = folders.SelectMany(folder => Directory.EnumerateFiles(Path.Combine(Root, folder), "*.md", SearchOption.AllDirectories));
        var pages = Directory.EnumerateFiles(Root, "*.md").Concat(below);
        var broken = pages.SelectMany(page => Link().Matches(File.ReadAllText(page)).Select(m => m.Groups[1].Value)
            .Where(target => !target.Contains("://") && !target.StartsWith("mailto:", StringComparison.Ordinal))
            .Where(target => !Exists(target[0] == '#' ? page + target : Path.Combine(Path.GetDirectoryName(page)!, target)))
            .Select(target => $"{Path.GetRelativePath(Root, page)}: {target}"));
        Assert.Empty(broken);
    }

    [Fact]
    public void Pages_that_programs_and_pages_name_exist() => Assert.Empty(
        from file in ListFiles()
        from named in NamedPage().Matches(File.ReadAllText(file))
        where !Exists(Path.Combine(Root, named.Value))
        select $"{Path.GetRelativePath(Root, file)}: {named.Value}");

    [Fact]
    public void The_index_lists_every_page()
    {
        var docs = Path.Combine(Root, "docs");
        var listed = Link().Matches(File.ReadAllText(Path.Combine(docs, "README.md")))
            .Select(link => Path.GetFullPath(link.Groups[1].Value, docs)).Append(Path.Combine(docs, "README.md")).ToList();
        Assert.All(Directory.EnumerateFiles(docs, "*.md", SearchOption.AllDirectories),
            page => Assert.True(listed.Contains(page) || listed.Contains(Path.GetDirectoryName(page)!), page));
    }

    /// <summary>A folder of one machine in a file helps nobody on another.</summary>
    [Fact]
    public void No_file_names_a_folder_of_one_machine() =>
        Assert.Empty(ListFiles().Where(f => OwnFolder().IsMatch(File.ReadAllText(f))).Select(f => Path.GetRelativePath(Root, f)));

    /// <summary>Gets whether a file exists, and has the heading that follows a #.</summary>
    private static bool Exists(string target) => target.Split('#') is var parts && Path.Exists(parts[0])
        && (parts.Length == 1 || File.ReadLines(parts[0]).Any(line => line.StartsWith('#') && AnchorOf(line) == parts[1]));

    private static string AnchorOf(string heading) =>
        string.Concat(heading.TrimStart('#', ' ').ToLowerInvariant().Replace(' ', '-').Where(c => char.IsLetterOrDigit(c) || c == '-'));

    private static IEnumerable<string> ListFiles()
    {
        string[] folders = ["src", "test", "bench", "docs", "eng", "samples", "proto"];
        return folders.Select(f => Path.Combine(Root, f)).Where(Directory.Exists)
            .SelectMany(f => Directory.EnumerateFiles(f, "*", SearchOption.AllDirectories))
            .Concat(Directory.EnumerateFiles(Root, "*"))
            .Where(f => Path.GetExtension(f) is ".cs" or ".md" or ".yaml" or ".yml" or ".json" or ".csproj" or ".props" or ".targets"
                or ".sh" or ".razor" or ".service" or ".proto" or ".cmd" or "");
    }

    [GeneratedRegex(@"\]\(([^)\s]+)")]
    private static partial Regex Link();

    [GeneratedRegex(@"(?<![\w/])docs/[a-z0-9/-]+\.md(#[a-z0-9-]+)?")]
    private static partial Regex NamedPage();

    [GeneratedRegex(@"(?<![\w.])/(home|Users|work)/\w|[A-Z]:\\Users\\\w")]
    private static partial Regex OwnFolder();
}
