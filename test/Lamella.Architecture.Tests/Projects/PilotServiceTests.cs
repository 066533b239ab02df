using System.Text.RegularExpressions;

namespace Lamella.Architecture.Tests;

/// <summary>Commands and pages share the code of pilots, validations and predictions, so it must not lead back to a command.</summary>
public sealed class PilotServiceTests
{
    [Theory]
    [InlineData("Pilot")]
    [InlineData("Validations")]
    [InlineData("Predictions")]
    public void No_stage_calls_a_verb(string folder)
    {
        var source = Path.Combine(SharedData.RepositoryRoot, "src", "Lamella.Cli", folder);
        var files = Directory.GetFiles(source, "*.cs", SearchOption.AllDirectories);
        var stages = files.Where(file => !file.EndsWith("Verb.cs", StringComparison.Ordinal)).ToList();

        Assert.NotEmpty(stages);
        Assert.DoesNotContain(stages, file => Regex.IsMatch(File.ReadAllText(file), @"(?<!cref="")\b\w+Verbs?\.[A-Z]"));
    }
}
