using static Lamella.Testing.TiffWriter;

namespace Lamella.Pathology.Tests;

/// <summary>Slides with one name in two folders.</summary>
public sealed class NamesakeTests : ExtractionTests
{
    [Theory]
    [InlineData("patient,slide\nA,1043.tif", "", "")]
    [InlineData("patient,slide\nA,1043", "", "")]
    [InlineData("patient,age\n1043,61", "", "")]
    [InlineData("patient,slide\nA,2019/1043.tif\nB,2020/1043", "A", "B")]
    [InlineData("patient,slide\nA,2019/1043.tif\nB,1043.tif", "A", "B")]
    [InlineData("patient,slide\nA,D:\\Scans\\2019\\1043.TIF\nB,\\\\server\\scans\\2020\\1043.tif", "A", "B")]
    public void They_get_patients_only_if_the_table_tells_them_apart(string table, string first, string second)
    {
        Write("2019", 16);
        Write("2020", 8);

        var slides = Scan(With(table)).Slides;
        Extract(With(table));

        Assert.Equal([first, second, first, second], slides.Select(s => s.Patient).Concat(Catalogue().Select(s => s.Patient)));
        Assert.All(slides.Select(s => s.Findings).Concat(Catalogue().Select(s => s.Findings)),
            findings => Assert.Equal(first.Length == 0, findings.Any(f => f.Words.Contains("same name", StringComparison.Ordinal))));
    }

    [Fact]
    public void A_path_of_another_folder_does_not_match_by_its_name()
    {
        Write("2020", 8);

        Assert.Equal("", Assert.Single(Scan(With("patient,slide\nA,D:\\Scans\\2019\\1043.tif")).Slides).Patient);
    }

    [Fact]
    public void A_row_of_overrides_must_tell_them_apart()
    {
        Write("2019", 16);
        Write("2020", 8);

        Assert.ThrowsCode(ErrorCodes.SlideTableInvalid, () => Run("1043.tif"), "2019/1043.tif, 2020/1043.tif");
        Run("2019/1043.tif");
        Assert.Equal([true, false], Catalogue().Select(row => row.Findings.Any(finding => finding.Code == FindingCodes.Excluded)));

        ExtractionSummary Run(string slide)
        {
            File.WriteAllText(PathOf("overrides.csv"), $"slide,exclude\n{slide},yes\n");
            return Extract(job => job with { Overrides = OverrideTable.Read(PathOf("overrides.csv")) });
        }
    }

    [Fact]
    public void A_copy_is_not_ambiguous()
    {
        Write("2019", 16);
        Write("backup", 16);

        Assert.Equal("A", Scan(With("patient,slide\nA,1043.tif")).Slides[0].Patient);
    }

    [Theory]
    [InlineData("A,1043.tif", "")]
    [InlineData("A,2019/1043.tif\nB,2020/1043.tif", "B")]
    public void A_namesake_that_is_already_in_the_store_counts(string rows, string second)
    {
        Write("2019", 224, Scenes.Side);
        Write("2020", 8);

        foreach (var year in new[] { "2019", "2020" })
            Extract(job => With("patient,slide\n" + rows)(job) with { SlideFolder = SlideOf(year) });

        Assert.Equal(["A", second], Catalogue().Select(slide => slide.Patient));
    }

    private Func<ExtractionJob, ExtractionJob> With(string table)
    {
        File.WriteAllText(PathOf("table.csv"), table + "\n");
        return job => job with { Patients = SlidePatients.Read(PathOf("table.csv")) };
    }

    private void Write(string folder, int margin, int side = 64)
    {
        Directory.CreateDirectory(SlideOf(folder));
        var page = Scenes.Paint(side, margin, side - margin);
        WriteOme(SlideOf(folder, "1043.tif"), Describe("", page), page);
    }
}
