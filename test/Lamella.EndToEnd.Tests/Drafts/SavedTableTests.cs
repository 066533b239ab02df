using System.Text.RegularExpressions;

namespace Lamella.EndToEnd.Tests;

/// <summary>A table as people save it gives the study of the clean one.</summary>
public sealed class SavedTableTests : DraftTests
{
    private static readonly string[] Short =
        ["seeds=[42]", "training.rounds=3", "baselines={local: false, ensemble: false, pooled: false}", "reporting.bootstrap=0"];

    [Theory]
    [InlineData(1, 40, 4)]
    [InlineData(41, 400, 40, Explicit = true)]
    [Trait("Tier", "long")]
    public async Task Saved_in_any_ordinary_way_it_has_the_same_patients_values_and_model(int first, int count, int trained)
    {
        var clean = Save(0);
        var (patients, model) = (PatientsOf(clean), await TrainAsync(clean));
        Assert.Equal(120, patients.Count);
        Assert.Equal(["age", "ki67", "ldh", "her2", "grade"], ProtocolReader.ReadOrThrow(clean.File, []).Inputs.Clinical);

        foreach (var seed in Enumerable.Range(first, count))
        {
            var saved = Save(seed);
            Assert.Equal(patients, PatientsOf(saved));
            if (seed < first + trained)
                Assert.Equal(model, await TrainAsync(saved));
        }
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task The_workbook_of_MAMA_MIA_gives_the_model_of_its_text_and_one_line_selects_the_triple_negative()
    {
        var data = SharedData.RequireFolder("tabular/mama-mia", "clinical_and_imaging_info.csv", "clinical_and_imaging_info.xlsx");
        var (text, workbook) = (Create(data, "text"), Create(data, "workbook"));
        text.Draft("--table", Path.Combine(data, "clinical_and_imaging_info.csv"), "--site", "dataset");
        workbook.Draft("--table", Path.Combine(data, "clinical_and_imaging_info.xlsx"), "--site", "dataset");
        Assert.Equal(await TrainAsync(text), await TrainAsync(workbook));

        File.AppendAllText(workbook.File, "include: [{variable: tumor_subtype, codes: triple_negative}, {variable: age, min: 18}]\n");
        var table = DelimitedTable.Read(data, new TableMap("clinical_and_imaging_info.csv", "patient_id"));
        Assert.Equal(table.Rows.Count(r => table.Cell(r, "tumor_subtype") == "triple_negative" && table.Cell(r, "age") != ""
            && table.Cell(r, "pcr") != ""), PatientsOf(workbook).Count);
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_draft_for_the_triple_negative_of_MAMA_MIA_fits_their_number_and_passes_the_starting_policy()
    {
        var study = Create(SharedData.RequireFolder("tabular/mama-mia", "clinical_and_imaging_info.xlsx"), "included");
        study.Draft("--table", Path.Combine(study.Data, "clinical_and_imaging_info.xlsx"), "--site", "dataset",
            "--include", "tumor_subtype=Triple_Negative", "age=18..");

        Assert.DoesNotContain("tumor_subtype", ProtocolReader.ReadOrThrow(study.File, []).Inputs.Clinical);
        var (exit, output, _) = await LamellaCommand.RunAsync(["study", "check", study.File, "--data", study.Data]);
        Assert.True(exit == 0, output);
    }

    [Theory]
    [InlineData("{variable: grade, codes: high}", false)]
    [InlineData("{variable: age, min: 18}", true)]
    public async Task The_report_draws_the_exact_flow_without_a_small_group(string criterion, bool isWithheld)
    {
        var study = Save(0);
        File.WriteAllText(study.File, Regex.Replace(File.ReadAllText(study.File), @"(?m)^analyses:.*(\n .*)*", $"include: [{criterion}]"));
        var analysed = PatientsOf(study).Count;

        await TrainAsync(study);

        var figure = File.ReadAllText(Path.Combine(study.File + ".out", "figures", "flow.svg"));
        Assert.Contains($"Analysed: {analysed}<", figure);
        Assert.Contains($"Patients found: {(isWithheld ? "120 to 123" : "120")}<", figure);
        Assert.Contains($"Excluded: {(isWithheld ? "1 to 4" : $"{120 - analysed}")}<", figure);
        Assert.Equal(!isWithheld, File.ReadAllText(Path.Combine(study.File + ".out", ReportWriter.FileName)).Contains("60 of 120"));
        Assert.Equal(ProtocolEncoding.Hash(ProtocolReader.ReadOrThrow(study.File, Short)),
            ProtocolEncoding.Hash(ProtocolReader.ReadOrThrow(Path.Combine(study.File + ".out", ProtocolYaml.FileName), [])));
    }

    private DraftedStudy Save(int seed)
    {
        var study = Create(Directory.CreateDirectory(PathOf($"data-{seed}")).FullName, $"saved-{seed}");
        study.Draft(new SavedTable((ulong)seed).Write(study.Data));
        return study;
    }

    private static List<string> PatientsOf(DraftedStudy study)
    {
        var protocol = ProtocolReader.ReadOrThrow(study.File, []);
        return
        [
            .. from site in protocol.Sites
               let map = MapReader.ReadOrThrow(Path.Combine(study.File[..^".yaml".Length], $"{site.Id}.map.yaml"))
               let cohort = CohortReader.Read(protocol, site.Id, map, study.Data, 42)
               from p in cohort.Patients
               select $"{site.Id} {p.Id} {string.Join(' ', p.Values)} {p.OutcomeValue} {p.OutcomeTime}",
        ];
    }

    private static async Task<byte[]> TrainAsync(DraftedStudy study)
    {
        var output = study.File + ".out";
        await Simulation.Simulation.RunAsync(Study.Load(study.File, study.Data, Short), new SimulationOptions { Output = output });
        return SHA256.HashData(File.ReadAllBytes(Directory.GetFiles(Path.Combine(output, "models"), "federated-*.safetensors").Single()));
    }
}
