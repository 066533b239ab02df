using Lamella.Pathology;

namespace Lamella.Consoles.Tests;

/// <summary>However a table names the files, a study opens the bags that its inventory lists.</summary>
public sealed class FeatureLayoutTests : ProjectTests
{
    private static readonly int[] All = [.. Enumerable.Range(0, Patients)];

    private DraftedStudy Study => new(Cli.Commands.All, PathOf("study.yaml"), Folder);

    [Theory]
    [InlineData("/mnt/lab/run 3/W{0}a.pt", "W{0}a", 1)]
    [InlineData(@"E:\scans\W{0}a.svs", "W{0}a", 1)]
    [InlineData("W{0}a.svs; W{0}b.svs", "W{0}{1}", 2)]
    [InlineData("W{0}a.svs|W{0}b.svs", "W{0}{1}.svs/features", 2)]
    [InlineData("", "{2}/embedding", 1)]
    [InlineData("", "{2}/block_{1}", 2)]
    public void The_study_reads_each_patients_own_files(string cell, string file, int slides)
    {
        WriteTable(Table, "patient,scan,response", All, i => $"{IdOf(i)},{string.Format(cell, 9000 - i)},{Answer(i % 2 == 0)}");
        string NameOf(int patient, int slide) => string.Format(file, 9000 - patient, (char)('a' + slide), IdOf(patient));
        foreach (var slide in Enumerable.Range(0, slides))
            WriteBags("features", All, encoder: (ulong)slide, name: patient => NameOf(patient, slide));

        Draft();

        var cohort = Load();
        var expected = All.SelectMany(i => Enumerable.Range(0, slides).Select(slide => (IdOf(i), $"{NameOf(i, slide)}.npy")));
        var found = cohort.UsedSlides.Select(slide => (slide.Patient, Path.GetRelativePath(PathOf("features"), slide.BagFile)));
        Assert.Equal(expected, found);
    }

    [Fact]
    public void A_mask_beside_the_features_and_a_model_beside_the_bags_are_no_slides()
    {
        WriteTable(Table, "patient,age,response", All, DescribePatient);
        WriteBags("features", All, name: patient => $"{IdOf(patient)}.ndpi/features");
        WriteBags("features", All, encoder: 2, name: patient => $"{IdOf(patient)}.ndpi/mask");
        File.WriteAllText(PathOf("features", "model.pt"), "weights");

        Draft();

        Assert.Equal(All.Select(IdOf), Load().UsedSlides.Select(slide => slide.Slide));
    }

    [Fact]
    public void Two_formats_with_patients_stop_until_the_larger_is_confirmed()
    {
        WriteTable(Table, "patient,age,response", All, DescribePatient);
        WriteBags("features", All);
        foreach (var patient in All[..24])
            File.WriteAllText(PathOf("features", $"{IdOf(patient)}.pt"), "of an earlier run");

        Assert.ThrowsCode(ErrorCodes.InventoryDoubtful, () => Draft(), "40 patients in .npy files, and of 24 patients in .pt files");
        Draft("--confirm", DataChecks.Bags);

        Assert.Equal(Patients, Load().UsedSlides.Count(slide => slide.BagFile.EndsWith(".npy")));
    }

    [Fact]
    public void A_stored_map_with_the_key_for_matching_names_opens() =>
        Assert.Equal("bags", MapReader.ParseOrThrow("tables: [{file: a.csv, patient: id}]\nbags: bags\nmatchNames: true\n", "a map").Bags);

    private void Draft(params string[] options) =>
        Study.Draft(["--table", Table, "--bags", PathOf("features"), "--encoder", "made-up", "--head", "linear", .. options]);

    private Cohort Load()
    {
        var study = Simulation.Study.Load(Study.File, Folder);
        var site = study.Protocol.Sites[0];
        var model = study.Protocol.EachModel().First(own => own.Inputs.Bags is not null);
        return new Worker.SiteDataLoader(model, site, study.Sites[site.Id]).Load(model.Seeds[0]).Cohort!;
    }
}
