using System.Text.RegularExpressions;

namespace Lamella.EndToEnd.Tests;

public sealed class DoubtfulPredictionTests : TableDraftTests
{
    private const string NoBaselines = "baselines={local: false, ensemble: false, pooled: false}";

    [Fact]
    public async Task Each_row_has_its_own_warnings_and_needs_no_outcome()
    {
        DraftFrom(Write(("outcome", Outcome)), "--include age=40..");
        var results = await SimulateAsync(Drafted, NoBaselines);
        File.WriteAllText(PathOf("new.csv"), "patient,age,outcome\na,55,pending\nb,640,\nc,31,\nd,60,no\ne,58,\n");
        File.WriteAllText(PathOf("new.yaml"), "tables: [{file: new.csv, patient: patient}]");

        await DeployedConsortium.DoAsync("predict", results.Folder, "--map", PathOf("new.yaml"), "--out", PathOf("new"),
            LamellaCommand.Unconfined);

        var rows = File.ReadLines(PathOf("new", ModelJob.Predictions)).Select(line => line.Split(',', 3)).ToDictionary(cells => cells[0]);
        Assert.Equal(["patient", "a", "d", "e"], rows.Keys.Where(id => rows[id][1].Length > 0));
        Assert.Equal("", rows["a"][2]);
        Assert.Matches("'age' is far.*640", rows["b"][2]);
        Assert.Contains("study excluded such patients", rows["c"][2]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_model_takes_only_the_encoder_that_its_hospitals_declared(bool isInProtocol)
    {
        WriteBags();
        DraftFrom(Write(("age", _ => ""), ("outcome", Outcome)), $"--bags {PathOf("bags")} --encoder first --head linear");
        var contract = Protocol.Inputs.Bags!.ContractSha256;
        if (!isInProtocol)
            File.WriteAllText(Drafted.File, Regex.Replace(File.ReadAllText(Drafted.File), ", contractSha256: \"\\w+\"", ""));
        var results = await SimulateAsync(Drafted, NoBaselines);
        var model = TrainedModel.Open(results.Folder);
        File.WriteAllText(PathOf("other.yaml"), File.ReadAllText(MapOf("h0")).Replace("Sha256: first", "Sha256: second"));

        var refusal = Assert.ThrowsCode(ErrorCodes.ContractMismatch, () => model.Predict(PathOf("other.yaml")));
        Assert.Contains("declaredContract: {encoderSha256: first", refusal.Remedy);
        var validation = EvaluationDrafter.Draft(results.Folder, null, ["elm"], PathOf("test.yaml"), replaces: false);
        var tested = ProtocolReader.ReadOrThrow(validation.File);
        Assert.Equal((contract, "H&E"), (tested.Inputs.Bags!.ContractSha256, tested.Stain));

        var bare = model.Read(new SiteMap { Tables = [], Bags = PathOf("bags"), Confirmed = [DataChecks.UnlikeSlides] }, "");
        Assert.Equal(Rows, bare.Examples.Count);
        Assert.Contains("study's encoder (first)", Assert.Single(bare.Cautions));
    }

    [Fact]
    public void A_passport_with_only_a_hash_takes_the_files_that_state_its_contract()
    {
        WriteBags();
        var stated = ForeignFeatures.Propose(PathOf("bags"), encoder: "")!;
        var same = new BagInput { Dimension = stated.Dimension, ContractSha256 = stated.Hash() };
        var named = same with { ContractSha256 = (stated with { EncoderSha256 = "first" }).Hash() };

        Assert.Equal(stated, ForeignFeatures.DeclareAsStated(PathOf("bags"), same));
        var refusal = Assert.ThrowsCode(ErrorCodes.ContractMismatch, () => ForeignFeatures.DeclareAsStated(PathOf("bags"), named));
        Assert.Contains("give 'predict' that map with --map", refusal.Remedy);
    }

    /// <summary>Every fourth breast patient and every eighth kidney patient had no part in choosing the method or its limits.</summary>
    [Fact]
    [Trait("Tier", "long")]
    public async Task A_breast_model_marks_kidney_slides_as_a_group_and_few_breast_slides()
    {
        string[] otherHospitals = ["Duke University", "Greater Poland"];
        var breast = ReadPatients("breast", "clinical.csv");
        var unseen = breast.Where((_, i) => i % 4 == 0).ToList();
        var training = ReadPatients("breast", "tp53.csv").ExceptBy(unseen.Select(patient => patient.Key), patient => patient.Key)
            .Where(patient => !otherHospitals.Any(patient.First().Contains)).ToList();
        foreach (var organ in new[] { "breast", "kidney" })
            Directory.CreateSymbolicLink(PathOf(organ), SharedData.Require("tcga", organ, "pt_files"));
        DraftFrom(WriteSlides(training), $"--bags {PathOf("breast")} --encoder hipt --head linear --outcome tp53 --positive mutated");
        var model = TrainedModel.Open((await SimulateAsync(Drafted, NoBaselines)).Folder);

        Assert.True(Predict("kidney", [.. ReadPatients("kidney", "clinical.csv").Where((_, i) => i % 8 == 0).Take(100)]).IsGroup);
        foreach (var group in otherHospitals.Select(name => breast.FindAll(patient => patient.First().Contains(name))).Prepend(unseen))
        {
            var (isGroup, singles) = Predict("breast", group);
            Assert.False(isGroup);
            Assert.InRange(singles, 0, 0.1 * group.Count);
        }

        (bool IsGroup, int Singles) Predict(string organ, List<IGrouping<string, string>> patients)
        {
            WriteSlides(patients);
            var map = Regex.Replace(File.ReadAllText(MapOf("h0")), "(?m)^where:.*", "").Replace("bags: breast", $"bags: {organ}");
            File.WriteAllText(PathOf("new.yaml"), $"{map}confirmed: [{DataChecks.UnlikeSlides}]\n");
            var results = model.Predict(PathOf("new.yaml"));
            var singles = results.Count(result => result.Warnings.Any(words => words.StartsWith("The slides", StringComparison.Ordinal)));
            var isGroup = results.All(result => result.IsUnlike is true);
            TestContext.Current.TestOutputHelper!.WriteLine(
                $"Trained on {training.Count}; {organ}: {singles} of {results.Count} marked singly; as a group: {isGroup}");
            return (isGroup, singles);
        }
    }

    private static List<IGrouping<string, string>> ReadPatients(string organ, string table) =>
        [.. File.ReadLines(SharedData.Require("tcga", organ, table)).Skip(1).GroupBy(line => line.Split(',')[0])
            .OrderBy(patient => patient.Key, StringComparer.Ordinal)];

    /// <summary>Writes the patients' slides and their last column, and deals them to three hospitals.</summary>
    private string WriteSlides(List<IGrouping<string, string>> patients)
    {
        var rows = patients.SelectMany((lines, i) => lines.Select(line => line.Split(',')).Select(c => $"{c[0]},{c[1]},h{i % 3},{c[^1]}"));
        File.WriteAllLines(PathOf("table.csv"), rows.Prepend("case_id,slide_id,hospital,tp53"));
        return PathOf("table.csv");
    }

    private void WriteBags()
    {
        Directory.CreateDirectory(PathOf("bags"));
        for (var i = 0; i < Rows; i++)
        {
            var features = Array.ConvertAll(Draw(u => u)[..6], value => (float)value);
            File.WriteAllBytes(PathOf("bags", $"p{i}.pt"), TorchExamples.Archive(TorchExamples.Tensor(0, [2, 3], [3, 1]), features));
        }
    }
}
