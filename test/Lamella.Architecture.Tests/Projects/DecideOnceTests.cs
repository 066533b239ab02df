using System.Text.RegularExpressions;

namespace Lamella.Architecture.Tests;

/// <summary>Only the training plan decides how a model is trained and protected (docs/adr/0044-one-training-plan.md).</summary>
public sealed partial class DecideOnceTests
{
    private static readonly string Source = Path.Combine(SharedData.RepositoryRoot, "src");

    /// <summary>The plan, the readers and writers of protocols, and the file that defines the strategies.</summary>
    private static readonly string[] Owners =
        ["Lamella.Federation/Training/", "Lamella.Federation/Recipes/", "Lamella.Protocols/", "Lamella.Federation/Studies/StrategySpec.cs"];

    private static readonly Type[] Specs = [.. typeof(StrategySpec).Assembly.GetTypes().Where(t => t.IsSubclassOf(typeof(StrategySpec)))];

    private static readonly string Strategy = $"({string.Join('|', Specs.Select(type => type.Name))})";

    private static readonly Regex TypeTest =
        new($@"\b(is|not|as|or|case) {Strategy}\b(?!\.)|[<(]{Strategy}[>)]|^\s*{Strategy}( \w+| \{{.*\}})? (=>|when)");

    [Fact]
    public void No_other_code_tests_the_type_of_a_strategy_or_reads_a_privacy_key()
    {
        var found = (from file in Directory.EnumerateFiles(Source, "*.*", SearchOption.AllDirectories)
                     let name = Path.GetRelativePath(Source, file).Replace('\\', '/')
                     where Path.GetExtension(file) is ".cs" or ".razor" or ".cshtml" && !name.Contains("/obj/")
                     from line in File.ReadLines(file)
                     where Decides(line)
                     select $"{name}: {line.Trim()}").ToLookup(line => Owners.Any(line.StartsWith));
        Assert.NotEmpty(found[true]);
        Assert.True(!found[false].Any(), "Ask protocol.Plan instead:\n" + string.Join('\n', found[false]));
    }

    [Theory]
    [InlineData("if (strategy is not LbfgsSpec)", true)]
    [InlineData("protocol.Strategies.OfType<FedProxSpec>()", true)]
    [InlineData("ScaffoldSpec s => s.Weighting,", true)]
    [InlineData("(s as CyclicSpec)?.Name", true)]
    [InlineData("view.Protocol.Privacy is null", true)]
    [InlineData("study is { Protocol.SecureAggregation: not null }", true)]
    [InlineData("model is { SecureAggregation.Blur: true }", true)]
    [InlineData("protocol is { Privacy: null }", true)]
    [InlineData("rounds >= LbfgsSpec.MaxRounds", false)]
    [InlineData("internal sealed class FedAvg(FedAvgSpec spec)", false)]
    [InlineData("passport.Privacy.Select(p => p)", false)]
    public void The_search_finds_each_way_of_asking(string line, bool isFound) => Assert.Equal(isFound, Decides(line));

    private static bool Decides(string line) => !line.TrimStart().StartsWith("//", StringComparison.Ordinal)
        && (PrivacyKey().IsMatch(line) || TypeTest.IsMatch(line));

    /// <summary>A passport has a list of sentences of the same name.</summary>
    [GeneratedRegex(@"(?<![pP]assport)\.(Privacy|SecureAggregation)\b|[{,] (Privacy|SecureAggregation)[.:]")]
    private static partial Regex PrivacyKey();
}
