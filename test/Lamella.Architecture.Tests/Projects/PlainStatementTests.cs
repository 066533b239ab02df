using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Lamella.Architecture.Tests;

/// <summary>A statement does one thing. Three constructs that hide several may only become rarer.</summary>
public sealed class PlainStatementTests
{
    /// <summary>The dense statements in all source. Lower it when you unpack some.</summary>
    private const int MaxDense = 1136;

    private const int MaxConditionals = 2;

    /// <summary>The way from a draft to an answer, which a statistician must be able to review.</summary>
    private static readonly string[] PlainPlaces =
    [
        "Lamella.Federation/Tallies/", "Lamella.Federation/Metrics/Performance/", "Lamella.Federation/Metrics/Uncertainty/",
        "Lamella.Federation/Metrics/SiteScores/", "Lamella.Evidence/Findings/", "Lamella.Evidence/Verdicts/", "Lamella.Evidence/Results/",
        "Lamella.Evidence/Deployed/", "Lamella.Evidence/Reporting/",
        "Lamella.Protocols/Drafts/DraftAnalyses.cs", "Lamella.Protocols/Drafts/DraftBasis.cs", "Lamella.Protocols/Drafts/DraftBuilder.cs",
        "Lamella.Protocols/Drafts/DraftModels.cs", "Lamella.Protocols/Drafts/DraftPlan.cs", "Lamella.Protocols/Drafts/DraftSites.cs",
        "Lamella.Protocols/Drafts/DraftSizes.cs", "Lamella.Protocols/Drafts/NetworkRecipe.cs", "Lamella.Protocols/Drafts/OutcomeColumns.cs",
        "Lamella.Protocols/Drafts/TableBasis.cs", "Lamella.Protocols/Drafts/TableTerms.cs", "Lamella.Pathology/Tables/SheetSurvey.cs",
        "Lamella.Federation/Training/TrainingPlan.cs", "Lamella.Worker/Rounds/", "Lamella.Worker/Scoring/",
        "Lamella.Federation/Training/Methods/", "Lamella.Evidence/Recipes/",
    ];

    [Fact]
    public void Dense_statements_only_become_rarer_and_the_way_to_an_answer_has_none()
    {
        var source = Path.Combine(SharedData.RepositoryRoot, "src");
        var found = (
            from file in Directory.EnumerateFiles(source, "*.cs", SearchOption.AllDirectories)
            let name = Path.GetRelativePath(source, file).Replace('\\', '/')
            where !name.Contains("/obj/")
            from line in FindDenseLines(File.ReadAllText(file))
            select $"{name}:{line}").ToList();

        var forbidden = found.FindAll(place => PlainPlaces.Any(place.StartsWith));
        Assert.True(forbidden.Count == 0, "Write these as several statements:\n" + string.Join('\n', forbidden));
        Assert.True(found.Count <= MaxDense, $"There are {found.Count} dense statements, and at most {MaxDense} are allowed. Unpack the "
            + "new tuple assignments, 'is var' patterns, and statements with three conditionals.");
    }

    [Theory]
    [InlineData("(a, b) = (1, 2);", 1)]
    [InlineData("var (a, b) = (1, 2);", 1)]
    [InlineData("var (a, b) = pair;", 0)]
    [InlineData("return Read() is var rows ? rows : null;", 1)]
    [InlineData("return Read() is var n and > 0;", 1)]
    [InlineData("return Read() is [var first];", 0)]
    [InlineData("return a ? 1 : b ? 2 : c ? 3 : 4;", 1)]
    [InlineData("if (x) { y = a ? 1 : 2; y = b ? 1 : 2; y = c ? 1 : 2; }", 0)]
    public void The_search_finds_each_construct(string code, int count) => Assert.Equal(count, FindDenseLines(code).Count());

    private static IEnumerable<int> FindDenseLines(string code)
    {
        var nodes = CSharpSyntaxTree.ParseText(code).GetRoot().DescendantNodes().ToList();
        var tupleAssignments = nodes.Where(node => node is AssignmentExpressionSyntax
        {
            Left: TupleExpressionSyntax or DeclarationExpressionSyntax,
            Right: TupleExpressionSyntax,
        });
        var declarations = nodes.Where(node =>
            node is VarPatternSyntax { Parent: IsPatternExpressionSyntax or BinaryPatternSyntax or UnaryPatternSyntax });
        var branching = nodes.OfType<ConditionalExpressionSyntax>()
            .CountBy(conditional => conditional.Ancestors().First(node => node is StatementSyntax or MemberDeclarationSyntax))
            .Where(statement => statement.Value > MaxConditionals)
            .Select(statement => statement.Key);
        return tupleAssignments.Concat(declarations).Concat(branching).Select(GetLine);
    }

    private static int GetLine(SyntaxNode node) => node.GetLocation().GetLineSpan().StartLinePosition.Line + 1;
}
