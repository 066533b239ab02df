using System.Text.RegularExpressions;

namespace Lamella.Architecture.Tests;

/// <summary>Files are hashed and signed, so their lines end in LF on every system.</summary>
public sealed partial class LineEndTests
{
    [Fact]
    public void No_code_leaves_line_ends_to_the_system()
    {
        var source = Path.Combine(SharedData.RepositoryRoot, "src");
        var found = from file in Directory.EnumerateFiles(source, "*.cs", SearchOption.AllDirectories)
                    from statement in File.ReadAllText(file).Split(';')
                    where DependsOnSystem(statement)
                    select $"{Path.GetFileName(file)}: {statement.Trim()}";
        Assert.Empty(found);
    }

    [Theory]
    [InlineData("new() { WriteIndented = true }", true)]
    [InlineData("new XmlWriterSettings { Indent = true }", true)]
    [InlineData("new StreamWriter(path)", true)]
    [InlineData("File.WriteAllLinesAsync(path, rows)", true)]
    [InlineData("text.AppendLine()", true)]
    [InlineData("text.ReplaceLineEndings()", true)]
    [InlineData("""new StreamWriter(path) { NewLine = "\n" }""", false)]
    public void The_search_finds_each_way(string statement, bool isFound) => Assert.Equal(isFound, DependsOnSystem(statement));

    private static bool DependsOnSystem(string statement) =>
        SystemLineEnd().IsMatch(statement) || (Writer().IsMatch(statement) && !ChosenLineEnd().IsMatch(statement));

    [GeneratedRegex(@"Environment\.NewLine|\.AppendLine\(|ReplaceLineEndings\(\)|\bFile\.((Write|Append)AllLines|(Create|Append)Text)")]
    private static partial Regex SystemLineEnd();

    [GeneratedRegex(@"Indent(ed)? = true|new (Stream|String)Writer\b")]
    private static partial Regex Writer();

    [GeneratedRegex(@"NewLine(Chars)? = ""\\n""")]
    private static partial Regex ChosenLineEnd();
}
