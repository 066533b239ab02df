using System.Numerics.Tensors;
using NetVips;

namespace Lamella.Pathology.Tests;

/// <summary>Slides as an archive has them: a series of DICOM files.</summary>
public sealed class DicomSlideTests : ExtractionTests
{
    private const string Jpeg2000 = "1.2.840.10008.1.2.4.90";

    private static string Series => SharedData.Require("wsi", "dicom-series");

    [Fact]
    public void A_region_is_as_another_reader_draws_it()
    {
        const int side = 512;
        var drawn = SharedData.Require("wsi", "dicom-series", "openslide4_level0_x600_y900_512.png");
        using var expected = Image.NewFromFile(drawn).ExtractBand(0, n: 3);
        using var slide = SlideOpener.Open(Directory.GetFiles(Series, "*.dcm")[0]);
        var pixels = new byte[side * side * 4];
        slide.Read(0, 600, 900, side, side, pixels);

        var rgb = expected.WriteToMemory<byte>();
        Assert.InRange(Enumerable.Range(0, rgb.Length).Average(i => Math.Abs(rgb[i] - pixels[(i / 3 * 4) + 2 - (i % 3)])), 0, 2);
        Assert.Equal(0.499, slide.Info.Resolution!.Mean, 1e-6);
        Assert.Equal(2, slide.Levels.Count);
    }

    [Fact]
    public void A_series_is_one_slide_with_the_tiles_and_features_of_its_source()
    {
        CopySeries();
        File.Copy(SharedData.Require("wsi", "CMU-1-Small-Region.svs"), SlideOf("source.svs"));
        File.WriteAllText(PathOf("patients.csv"), "id,outcome\nHOSP-00417,1\n");
        using var encoder = new OnnxEncoder(SharedData.Require("backbone", "squeezenet1_1_features.onnx"),
            new OnnxEncoderOptions { TileSize = Contract.TileSize, MicronsPerPixel = Contract.MicronsPerPixel });
        Extract(job => job with { Patients = SlidePatients.Read(PathOf("patients.csv")), Encoder = encoder });

        var rows = Catalogue();
        Assert.Equal(2, rows.Count);
        var own = rows.Single(r => r.File != SlideOf("source.svs"));
        Assert.Equal("HOSP-00417", own.Patient);
        var (series, source) = (Bag(Path.GetFileName(own.File)), Bag("source.svs"));
        Assert.Equal(source.Coordinates, series.Coordinates);
        Assert.All(Enumerable.Range(0, source.Count), i => Assert.InRange(
            TensorPrimitives.CosineSimilarity(source.Row(i), series.Row(i)), 0.99f, 1.0001f));
    }

    [Fact]
    public void Files_of_two_patients_are_not_one_slide()
    {
        CopySeries();
        var file = Directory.GetFiles(Slides, "*.dcm", SearchOption.AllDirectories).Order().Last();
        var bytes = File.ReadAllBytes(file);
        bytes[bytes.AsSpan().IndexOf("HOSP-00417"u8)] = (byte)'X';
        File.WriteAllBytes(file + ".other.dcm", bytes);

        Assert.Equal(FindingCodes.FormatUnsupported, Assert.Single(Scan().Slides).Findings[0].Code);
    }

    [Fact]
    public void A_slide_whose_case_is_listed_for_another_patient_than_its_own_gets_none()
    {
        File.WriteAllText(PathOf("patients.csv"), "id,accession\nHOSP-00417,B26-009999\nHOSP-00999,B26-001234\n");
        var table = SlidePatients.Read(PathOf("patients.csv"));

        Assert.Null(table.Of("1.dcm", ["HOSP-00417", "B26-001234"]));
        Assert.Equal("HOSP-00417", table.Of("1.dcm", ["HOSP-00417", "B26-009999"]));
    }

    [Theory]
    [InlineData("B26-001234")]
    [InlineData("B26-001234-A-1")]
    public void Case_and_glass_are_found_in_the_hospitals_own_table(string number)
    {
        CopySeries();
        File.WriteAllText(PathOf("patients.csv"), $"id,accession\nown-3,{number}\n");
        Extract(job => job with { Patients = SlidePatients.Read(PathOf("patients.csv")) });

        Assert.Equal("own-3", Assert.Single(Catalogue()).Patient);
    }

    [Fact]
    public void Numbers_and_names_of_a_slide_stay_out_of_its_bag()
    {
        CopySeries();
        Extract();

        using var store = SlideStore.OpenForReading(Store);
        var bag = Encoding.Latin1.GetString(File.ReadAllBytes(store.BagOf(Assert.Single(Catalogue()).Slide)));
        Assert.DoesNotContain(new[] { "Muster", "HOSP-00417", "19610203", "B26-001234", "Test^Physician" }, bag.Contains);
    }

    [Fact]
    public void Everything_that_may_identify_a_person_is_listed()
    {
        var found = SlideInspection.Of(Directory.GetFiles(Series, "*.dcm")[0], micronsPerPixel: null).Identifying;

        Assert.Equal(
        [
            (IdentifyingKind.LabelImage, "LABEL"), (IdentifyingKind.MacroImage, "OVERVIEW"),
            (IdentifyingKind.Date, "AcquisitionDateTime"), (IdentifyingKind.Date, "ContentDate"), (IdentifyingKind.Date, "ContentTime"),
            (IdentifyingKind.Date, "StudyDate"), (IdentifyingKind.Date, "StudyTime"),
            (IdentifyingKind.Identifier, "AccessionNumber"), (IdentifyingKind.Identifier, "ContainerIdentifier"),
            (IdentifyingKind.Identifier, "PatientID"), (IdentifyingKind.Identifier, "SOPInstanceUID"),
            (IdentifyingKind.Identifier, "SeriesInstanceUID"), (IdentifyingKind.Identifier, "StudyID"),
            (IdentifyingKind.Identifier, "StudyInstanceUID"),
            (IdentifyingKind.Person, "PatientBirthDate"), (IdentifyingKind.Person, "PatientName"), (IdentifyingKind.Person, "PatientSex"),
            (IdentifyingKind.Person, "ReferringPhysicianName"),
            (IdentifyingKind.Device, "DeviceSerialNumber"), (IdentifyingKind.Device, "Manufacturer"),
            (IdentifyingKind.Device, "ManufacturerModelName"), (IdentifyingKind.Device, "SoftwareVersions"),
        ], found.Select(info => (info.Kind, info.Where)));
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    public void Tiles_in_JPEG_2000_are_decoded(bool hasTable, bool isSplit)
    {
        new DicomWriter { Syntax = Jpeg2000, HasTable = hasTable, IsSplit = isSplit }
            .Write(SlideOf("a.dcm"), DicomWriter.Gradient(), DicomWriter.Gradient());

        Assert.Equal((16 * 3, 16 * 5, 200 - (8 * 3)), PixelAt(16 + 3, 5));
    }

    [Fact]
    public void Sparse_tiles_are_where_they_say_and_the_rest_is_white()
    {
        new DicomWriter { Columns = 3, Rows = 2, Places = [(2, 1), (0, 0)] }.Write(SlideOf("a.dcm"), DicomWriter.Plain(16, 10, 20, 30),
            DicomWriter.Plain(16, 40, 50, 60));

        Assert.Equal((10, 20, 30), PixelAt(40, 20));
        Assert.Equal((40, 50, 60), PixelAt(3, 3));
        Assert.Equal((255, 255, 255), PixelAt(20, 20));
    }

    [Theory]
    [InlineData("TILED_SPARSE", false)]
    [InlineData("3D", false)]
    [InlineData("", true)]
    public void Tiles_in_another_order_or_in_parts_give_the_same_region(string order, bool isSplit)
    {
        const int columns = 9, rows = 12;
        var source = DicomHeader.Read(Directory.GetFiles(Series, "*.dcm").Order().First());
        using var frames = new DicomFrames(source.File, columns * rows, plainBytes: 0);
        var reversed = Enumerable.Range(0, columns * rows).Reverse().ToArray();
        new DicomWriter
        {
            Syntax = source.Syntax,
            Colours = source.Elements.Text(DicomTag.Colours),
            Side = source.Elements.Number(DicomTag.Rows)!.Value,
            Columns = columns,
            Rows = rows,
            Order = order,
            IsSplit = isSplit,
            Places = [.. reversed.Select(i => (i % columns, i / columns))],
        }.Write(SlideOf("a.dcm"), [.. reversed.Select(frames.Read)]);

        Assert.Equal(RegionOf(source.File), RegionOf(SlideOf("a.dcm")));
    }

    [Fact]
    public void Tiles_without_order_or_places_are_refused()
    {
        new DicomWriter { Order = "" }.Write(SlideOf("a.dcm"), DicomWriter.Plain(16, 1, 2, 3), DicomWriter.Plain(16, 4, 5, 6));

        Assert.Equal(FindingCodes.FormatUnsupported, Assert.Single(Assert.Single(Scan().Slides).Findings).Code);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_level_in_several_files_is_joined(bool hasPlaces)
    {
        WritePart("b.dcm", 0, hasPlaces, 10, 20);
        WritePart("a.dcm", 2, hasPlaces, 30, 40);

        Assert.Equal([10, 20, 30, 40], new[] { 0, 16, 32, 48 }.Select(x => PixelAt(x, 0).Red));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public void A_level_without_one_of_its_files_is_not_called_damaged(int firstFrame)
    {
        WritePart("a.dcm", firstFrame, hasPlaces: false, 10, 20);

        Assert.Equal(FindingCodes.Unreadable, Assert.Single(Assert.Single(Scan().Slides).Findings).Code);
    }

    [Theory]
    [InlineData("a.dcm", "b.dcm")]
    [InlineData("b.dcm", "a.dcm")]
    public void A_series_is_examined_again_when_its_missing_file_arrives(string first, string second)
    {
        WritePart(first, 0, hasPlaces: false, 10, 20);
        Extract();
        Assert.Contains(Row(first).Findings, finding => finding.Code == FindingCodes.Unreadable);

        WritePart(second, 2, hasPlaces: false, 30, 40);
        File.SetLastWriteTimeUtc(SlideOf(second), File.GetLastWriteTimeUtc(SlideOf(first)));
        Extract();

        Assert.Equal(4 * 16, Assert.Single(Catalogue()).Width);
    }

    [Fact]
    public void A_series_that_is_known_by_another_file_now_has_one_bag()
    {
        CopySeries();
        Extract();
        File.Copy(Assert.Single(Catalogue()).File, SlideOf("!first.dcm"));
        Extract();

        Assert.Equal(SlideOf("!first.dcm"), Assert.Single(Catalogue()).File);
        Assert.Single(Directory.GetFiles(Path.Combine(Store, "bags"), "*.h5"));
    }

    [Theory]
    [InlineData(32, 0.001, 20.0005, true)]
    [InlineData(48, 0.001, 20, true)]
    [InlineData(32, 0.0005, 20, false)]
    [InlineData(32, 0.001, 25, false)]
    [InlineData(64, 0.0005, 20, false)]
    public void Only_a_smaller_image_of_the_same_area_belongs_to_the_slide(int side, double pixel, double x, bool isLevel)
    {
        new DicomWriter { Columns = 1, Side = 64, Area = (0.0005, 20) }.Write(SlideOf("a.dcm"), DicomWriter.Plain(64, 1, 2, 3));
        new DicomWriter { Columns = 1, Side = side, Area = (pixel, x) }.Write(SlideOf("b.dcm"), DicomWriter.Plain(side, 1, 2, 3));

        var slide = Assert.Single(Scan().Slides);
        Assert.Equal(isLevel ? (64, false) : (0, true), (slide.Width, slide.Findings.Any(f => f.Code == FindingCodes.FormatUnsupported)));
    }

    [Theory]
    [InlineData("slide.dcm.1")]
    [InlineData("VLw.1.2.826.0.1")]
    [InlineData("IM_0001")]
    public void Slides_are_found_whatever_their_files_are_called(string name)
    {
        new DicomWriter().Write(SlideOf(name), DicomWriter.Plain(16, 1, 2, 3), DicomWriter.Plain(16, 4, 5, 6));
        new DicomWriter { Side = 8 }.Write(SlideOf("0." + name), DicomWriter.Plain(8, 1, 2, 3), DicomWriter.Plain(8, 4, 5, 6));

        Assert.Equal(name, Assert.Single(Scan().Slides).File);
        using var slide = SlideOpener.Open(SlideOf(name));
        Assert.Equal(2, slide.Levels.Count);
    }

    [Fact]
    public void The_file_that_was_asked_for_is_read_whatever_its_ending()
    {
        new DicomWriter { Columns = 1 }.Write(SlideOf("a.txt"), DicomWriter.Plain(16, 1, 2, 3));

        using var slide = SlideOpener.Open(SlideOf("a.txt"));
        Assert.Equal("dicom", slide.Info.Format);
    }

    [Fact]
    public void A_copy_of_a_file_is_no_further_level()
    {
        CopySeries();
        var file = Directory.GetFiles(Slides).Order().First();
        File.Copy(file, file + ".1");

        using var slide = SlideOpener.Open(file);
        Assert.Equal(2, slide.Levels.Count);
    }

    [Fact]
    public void Of_several_depths_the_middle_is_read()
    {
        new DicomWriter { Columns = 1, FocalPlanes = 3 }.Write(SlideOf("a.dcm"),
            [.. new byte[] { 1, 2, 3 }.Select(depth => DicomWriter.Plain(16, depth, 0, 0))]);

        Assert.Equal((2, 0, 0), PixelAt(3, 3));
    }

    [Theory]
    [InlineData("1.2.840.10008.1.2.4.80", "1.2.840.10008.5.1.4.1.1.77.1.6")]
    [InlineData("1.2.840.10008.1.2.1", "1.2.840.10008.5.1.4.1.1.2")]
    public void Other_compressions_and_other_objects_are_not_called_damaged(string syntax, string objectClass)
    {
        new DicomWriter { Syntax = syntax, ObjectClass = objectClass }.Write(SlideOf("a.dcm"), new byte[10], new byte[10]);

        Assert.Equal(FindingCodes.FormatUnsupported, Assert.Single(Assert.Single(Scan().Slides).Findings).Code);
    }

    [Fact]
    public void A_list_of_files_is_no_slide()
    {
        var name = Encoding.ASCII.GetBytes("1.2.840.10008.1.3.10");
        File.WriteAllBytes(SlideOf("DICOMDIR"), [.. new byte[128], .. "DICM"u8, 2, 0, 2, 0, .. "UI"u8, (byte)name.Length, 0, .. name]);

        Assert.Equal(ErrorCodes.FileMissing, Assert.Throws<LamellaException>(() => Scan()).Code);
    }

    [Fact]
    public void Every_cut_end_is_an_answer()
    {
        new DicomWriter { Syntax = Jpeg2000, Places = [(0, 0), (1, 0)] }.Write(PathOf("whole.dcm"), DicomWriter.Gradient(),
            DicomWriter.Gradient());
        var whole = File.ReadAllBytes(PathOf("whole.dcm"));
        for (var length = 133; length < whole.Length - 20; length += 7)
        {
            File.WriteAllBytes(PathOf("cut.dcm"), whole[..length]);
            Assert.Throws<SlideException>(() =>
            {
                using var slide = DicomSlide.Open(PathOf("cut.dcm"));
                slide.Read(0, 0, 0, 32, 16, new byte[32 * 16 * 4]);
            });
        }
    }

    private void CopySeries()
    {
        foreach (var file in Directory.GetFiles(Series, "*.dcm"))
            File.Copy(file, SlideOf(Path.GetFileName(file)));
    }

    /// <summary>Writes two of the four tiles of a level, side by side.</summary>
    private void WritePart(string name, int firstFrame, bool hasPlaces, params byte[] reds) => new DicomWriter
    {
        Columns = 4,
        Part = (firstFrame, 2),
        Places = hasPlaces ? [(firstFrame, 0), (firstFrame + 1, 0)] : null,
    }.Write(SlideOf(name), [.. reds.Select(red => DicomWriter.Plain(16, red, 0, 0))]);

    private static byte[] RegionOf(string path)
    {
        const int side = 512;
        using var slide = SlideOpener.Open(path);
        var pixels = new byte[side * side * 4];
        slide.Read(0, 600, 900, side, side, pixels);
        return pixels;
    }

    private (int Red, int Green, int Blue) PixelAt(int x, int y)
    {
        using var slide = SlideOpener.Open(SlideOf("a.dcm"));
        var pixel = new byte[4];
        slide.Read(0, x, y, 1, 1, pixel);
        return (pixel[2], pixel[1], pixel[0]);
    }
}
