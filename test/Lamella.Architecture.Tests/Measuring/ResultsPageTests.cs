namespace Lamella.Architecture.Tests;

public sealed class ResultsPageTests
{
    private const string Table = """
        ### Is it fast?

        <!-- figures: b/{}/own | | b/{}/own@limit -->
        | what | result | target | baseline |
        |---|---|---|---|

        """;

    private static readonly BenchmarkRow[] Rows =
    [
        BenchmarkRow.OfLimit("b/rate/own", new(1234.4, 5000), "tiles/s", leastRatio: 0.5),
        BenchmarkRow.AtMost("b/size 1/own", 0.0126, "share", 0.05),
        BenchmarkRow.AtMost("b/size 2/own", 0.031, "share", 0.05),
        BenchmarkRow.Plain("b/cosine/own", 986.2, "thousandths"),
    ];

    [Theory]
    [InlineData("| `rate` | 9 of 2 | 7 | 8.0 |", "| `rate` | **1,234 of 2** | 7 | 5,000.0 |")]
    [InlineData("| `x` <!-- size 1 --> | **9.9 %** | 7 | |", "| `x` <!-- size 1 --> | 1.3 % | 7 | |")]
    [InlineData("| worst <!-- size * --> | -0.100 | 7 | |", "| worst <!-- size * --> | +0.031 | 7 | |")]
    [InlineData("| `cosine` | 0.100 | 7 | |", "| `cosine` | 0.986 | 7 | |")]
    [InlineData("| `cosine` | **0.10** | 7 | |", "| `cosine` | **0.99** | 7 | |")]
    public void A_figure_takes_the_style_of_its_cell_and_is_bold_if_it_misses(string before, string after)
    {
        var page = new ResultsPage(Table + before);

        Assert.Empty(page.Fill(Rows));

        Assert.Equal(Table + after, page.Text);
        Assert.Equal("is-it-fast", page.Cells[0].Section);
    }

    [Fact]
    public void A_figure_that_its_benchmark_omits_is_named_and_kept()
    {
        const string Text = Table + "| `gone` | 1 | 2 | |";
        var page = new ResultsPage(Text);

        Assert.Empty(page.Fill([BenchmarkRow.Plain("other/gone/own", 5, "s")]));
        Assert.Equal(["b/gone/own"], page.Fill(Rows));
        Assert.Equal(Text, page.Text);
    }

    [Fact]
    public void A_cell_can_show_the_ratio_to_the_baseline() =>
        Assert.Equal(" **0.25** ", new FigureCell(0, 0, "", "b/rate/own@ratio").Fill("1.00", Rows));

    [Fact]
    public void A_row_without_a_key_has_no_figure() => Assert.Empty(new ResultsPage(Table + "| from a test | 1 | 2 | 3 |").Cells);

    [Fact]
    public void The_manual_names_only_benchmarks_that_exist()
    {
        string[] known = [StudiesCommand.Name, ShapesCommand.Name, .. Benchmarks.All.Select(benchmark => benchmark.Name)];
        var scripts =
            Directory.GetFiles(Path.Combine(RealData.RepositoryRoot, "bench", "sections")).Select(Path.GetFileNameWithoutExtension);
        var cells = new ResultsPage(File.ReadAllText(ResultsPage.File)).Cells;

        Assert.NotEmpty(cells);
        Assert.All(cells, cell => Assert.Contains(cell.Benchmark, known.Concat(scripts)));
        var others = File.ReadAllText(Path.Combine(RealData.RepositoryRoot, "bench", "README.md"));
        Assert.All(scripts.Except(cells.Select(cell => cell.Benchmark)), script => Assert.Contains($"| `{script}` |", others));
        Assert.Empty(scripts.Intersect(known));
    }
}
