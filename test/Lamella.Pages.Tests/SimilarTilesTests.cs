namespace Lamella.Pages.Tests;

public sealed class SimilarTilesTests(CaseBookPages pages)
{
    private readonly List<JsonElement> cases = [.. Enumerable.Range(0, PaintedCaseBook.Cases).Select(i => Read(pages, i))];

    /// <summary>A quarter of the tissue of half of the patients is lesion, so chance finds it for one tile in eight.</summary>
    [Fact]
    public void Tiles_like_those_of_a_lesion_are_of_lesions_of_other_patients()
    {
        var lesions = cases.Select(c => c.GetProperty("slides")[0].GetProperty("truth"))
            .SelectMany((truth, i) => truth.ValueKind == JsonValueKind.Null ? []
                : truth.EnumerateArray().Select(t => (NameOf(i), t.GetInt32()))).ToHashSet();
        var found = cases.SelectMany((c, i) => c.GetProperty("top")[0].EnumerateArray()
            .Where(t => lesions.Contains((NameOf(i), NumberOf(t, "tile"))))
            .Select(t => (From: NameOf(i), Nearest: t.GetProperty("similar").EnumerateArray().First(IsOnPage)))).ToList();
        Assert.True(found.Count > 5);
        Assert.All(found, f => Assert.NotEqual(f.From, CaseOf(f.Nearest)));
        Assert.True(found.Average(f => lesions.Contains((CaseOf(f.Nearest), NumberOf(f.Nearest, "tile"))) ? 1 : 0) > 0.7);
    }

    [Fact]
    public void Patients_who_are_not_on_the_page_are_found_with_picture_and_outcome()
    {
        var folder = Path.GetDirectoryName(pages.Page)!;
        var others = cases.SelectMany(c => c.GetProperty("top")[0].EnumerateArray())
            .SelectMany(t => t.GetProperty("similar").EnumerateArray()).Where(s => !IsOnPage(s)).ToList();
        Assert.Equal(PaintedCaseBook.Others, others.Select(CaseOf).Distinct().Count());
        Assert.All(others, s => Assert.Contains(s.GetProperty("outcome").GetString(), new[] { "yes", "no" }));
        Assert.All(others, s => Assert.True(File.Exists(Path.Combine(folder, s.GetProperty("picture").GetString()!))));
    }

    private static string NameOf(int number) => $"alder-{number + 1:D3}";

    private static string CaseOf(JsonElement similar) => similar.GetProperty("name").GetString()!;

    private static bool IsOnPage(JsonElement similar) =>
        Enumerable.Range(0, PaintedCaseBook.Cases).Select(NameOf).Contains(CaseOf(similar));

    private static int NumberOf(JsonElement element, string name) => element.GetProperty(name).GetInt32();

    private static JsonElement Read(CaseBookPages pages, int number)
    {
        var script = File.ReadAllText(Path.Combine(Path.GetDirectoryName(pages.Page)!, $"case-{number}.js"));
        return JsonElement.Parse(script[(script.IndexOf(',') + 1)..^3]);
    }
}
