using Lamella.Storage;

namespace Lamella.Architecture.Tests;

public sealed class FolderFiguresTests : IDisposable
{
    private const string Summary = """
        arm,strategy,scope,metric,mean,sd,seeds
        local:north,,pooled,auc,0.6,,1
        federated,FedAvg,pooled,auc,0.8,0.5,4
        federated,FedProx,pooled,auc,0.7,0.1,4
        federated,FedAvg,site:north,auc,,,0
        """;

    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("script/out/pooled/auc/local:north", 0.6)]
    [InlineData("script/out/pooled/auc/federated", 0.8)]
    [InlineData("script/out/pooled/auc/federated FedProx", 0.7)]
    [InlineData("script/out/pooled/auc/SE of federated", 0.25)]
    [InlineData("script/out/site:north/auc/federated", null)]
    [InlineData("script/out/pooled/auc/SD of federated/network", 0.5)]
    [InlineData("script/maps/relevance-low", 1.5)]
    [InlineData("script/maps/tile AUC", null)]
    [InlineData("script/run/bench/time", 3.0)]
    public void A_figure_is_named_by_its_place(string name, double? value)
    {
        Write("out/summary.csv", Summary);
        Write("out/by-model/network/summary.csv", Summary);
        Write("maps/cases.js", """book.open({"tested":9,"models":[{"needed":{"mean":2,"low":1.5},"truth":null}]});""");
        Write("unfinished/cases.js", "document.body.textContent = 'This page is not complete.';");
        RowWriter.WriteJson(folder.File("script", "run.figures"), [BenchmarkRow.Plain("bench/time", 3, "s")]);

        var rows = FolderFigures.Read(folder.File("script") + "/");

        Assert.Equal(value, Assert.Single(rows, row => row.Name == name).Value);
    }

    private void Write(string file, string text) => DurableFile.ReplaceText(folder.File("script", file), text);
}
