namespace Lamella.Pathology.Tests;

public sealed class SlidePatientsTests : FolderTests
{
    [Theory]
    [InlineData("A007_HE_2.svs", "A007")]
    [InlineData("year/A007.ndpi", "A007")]
    [InlineData("HE A007-2.svs", "A007")]
    [InlineData("A0071.svs", null)]
    [InlineData("XA007.svs", null)]
    [InlineData("P1-2_HE.svs", "P1-2")]
    [InlineData("A007_B009.svs", null)]
    public void Without_a_column_of_slides_an_id_that_stands_alone_in_the_name_counts(string file, string? patient) =>
        Assert.Equal(patient, Read("patient_id;age\nA007;61\nB009;50\nP1;40\nP1-2;41\n").Of(file, []));

    [Theory]
    [InlineData("one.svs", "A")]
    [InlineData("sub/one.svs", "A")]
    [InlineData("two.tif", "B")]
    [InlineData("two.ome.tif", "B")]
    [InlineData("sub/three.tif", "C")]
    [InlineData("other/three.tif", null)]
    [InlineData("A.svs", null)]
    public void With_a_column_the_table_says_it_by_path_name_or_stem(string file, string? patient) =>
        Assert.Equal(patient, Read("case,slide\nA,one.svs\nB,two\nC,sub/three.tif\n").Of(file, []));

    [Fact]
    public void A_slide_of_two_patients_is_refused_with_its_line()
    {
        var fault = Assert.ThrowsCode(ErrorCodes.SlideTableInvalid, () => Read("patient,slide\nA,x.svs\nB,x.svs\n"));
        Assert.Contains("line 3", fault.Message);
        Assert.DoesNotContain("x.svs", fault.Message);
    }

    [Fact]
    public void A_column_that_is_named_must_be_there()
    {
        File.WriteAllText(PathOf("t.csv"), "id,age\nA,1\n");

        Assert.Contains("id, age",
            Assert.ThrowsCode(ErrorCodes.ColumnUnknown, () => SlidePatients.Read(PathOf("t.csv"), patientColumn: "patient")).Remedy);
    }

    [Theory]
    [InlineData(null, null, "H{0}_HE 1.tif", "--id \"Case number\"")]
    [InlineData(null, null, "H{0}.tif", "--slide-column \"Case number\"")]
    [InlineData("Case number", "Patient ID", "H{0}_HE 1.tif", "--id \"Case number\"")]
    [InlineData("Clinic", null, "H{0}.tif", "--id \"Case number\"")]
    [InlineData(null, null, "X{0}.tif", "Clinic, Case number")]
    public void A_table_that_lists_no_slide_is_refused_with_the_column_that_fits(string? id, string? slide, string name, string remedy)
    {
        File.WriteAllLines(PathOf("t.csv"), Enumerable.Range(0, 12).Select(i => $"{70_000 + i};Ward {i % 2};H{i + 100}")
            .Prepend("Patient ID;Clinic;Case number"));
        var table = SlidePatients.Read(PathOf("t.csv"), id, slide);

        var fault = table.CreateMismatchException(
            [.. Enumerable.Range(0, 12).Select(i => (string.Format(name, i + 100), (IReadOnlyList<string>)[]))]);

        Assert.Equal(ErrorCodes.SlideTableInvalid, fault.Code);
        Assert.Contains(remedy, fault.Remedy);
    }

    private SlidePatients Read(string table)
    {
        File.WriteAllText(PathOf("clinical.csv"), table);
        return SlidePatients.Read(PathOf("clinical.csv"));
    }
}
