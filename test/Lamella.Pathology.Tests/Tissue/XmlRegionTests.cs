namespace Lamella.Pathology.Tests;

public sealed class XmlRegionTests
{
    private const string Box = """<Coordinate Order="0" X="0" Y="0"/><Coordinate Order="2" X="8,5" Y="8"/>"""
        + """<Coordinate Order="1" X="8.5" Y="0"/><Coordinate Order="3" X="0" Y="8"/>""";

    [Theory]
    [InlineData("None", RegionUse.Include)]
    [InlineData("Exclude", RegionUse.Exclude)]
    [InlineData("Tumor", RegionUse.Annotation)]
    internal void ASAP_has_groups_for_classes_ordered_corners_and_the_origin_of_the_slide(string group, RegionUse use)
    {
        var regions = Read(Asap("Spline", group, Box)).PlaceOn(new ScannedArea(100, 100, 50, 50));
        Assert.Equal((use, 8.5), (Assert.Single(regions.Items).Use, regions.Items[0].Polygons[0].Right));
        Assert.Equal(1, regions.Coverage(null, 0, 0, 8, 8));
    }

    [Fact]
    public void Points_and_arrows_are_counted()
    {
        Assert.Equal(1, Read(Asap("PointSet", "None", Box)).WithoutArea);
        Assert.Equal(1, Read(ImageScope("", Shape(3, 0, 8))).WithoutArea);
    }

    [Fact]
    public void ImageScope_has_layers_for_classes_and_a_negative_region_is_a_hole_in_its_own()
    {
        var shapes = Shape(1, 0, 8) + Shape(1, 4, 12, negative: 1);
        Assert.Equal(0.75, Read(ImageScope("Tumor", shapes)).Coverage("Tumor", 0, 0, 8, 8));
        Assert.Equal(0, Read(ImageScope("Tumor", shapes)).Coverage("Tumor", 8, 8, 12, 12));
        Assert.Equal([RegionUse.Include, RegionUse.Exclude], Read(ImageScope("Layer 1", shapes)).Items.Select(region => region.Use));
    }

    [Fact]
    public void An_ellipse_is_given_by_two_corners_of_its_box() =>
        Assert.Equal(Math.PI / 4, Read(ImageScope("", Shape(2, 0, 8))).Coverage(null, 0, 0, 8, 8), 0.04);

    [Fact]
    public void ImageScope_on_a_slide_with_an_offset_is_ambiguous() => Assert.ThrowsCode(ErrorCodes.RegionsInvalid,
        () => Read(ImageScope("", Shape(1, 0, 8))).PlaceOn(new ScannedArea(100, 0, 50, 50)), "origin");

    [Theory]
    [InlineData("utf-16")]
    [InlineData("iso-8859-1")]
    public void Text_in_the_encodings_of_Windows_is_read(string name)
    {
        var encoding = Encoding.GetEncoding(name);
        var text = $"<?xml version='1.0' encoding='{name}'?>{Asap("Polygon", "N\u00e9crose", Box)}";
        byte[] file = [.. encoding.Preamble, .. encoding.GetBytes(text)];
        Assert.Equal(["N\u00e9crose"], Regions.Read(file).AnnotationClasses);
    }

    [Theory]
    [InlineData("<ASAP_Annotations>", "not valid XML")]
    [InlineData("<!DOCTYPE a [<!ENTITY b 'c'>]><ASAP_Annotations/>", "not valid XML")]
    [InlineData("<annotations><ndpviewstate/></annotations>", "another program")]
    [InlineData("<Annotations><Annotation><Regions><Region><Vertices><V/></Vertices></Region></Regions></Annotation></Annotations>",
        "another program")]
    [InlineData("<Annotations><Annotation><Regions><Region><Vertices>\n<Vertex/></Vertices></Region></Regions></Annotation></Annotations>",
        "Line 2")]
    [InlineData("PK, but no archive", "damaged archive")]
    public void Other_files_are_refused_with_the_cause(string text, string words) =>
        Assert.ThrowsCode(ErrorCodes.RegionsInvalid, () => Read(text), words);

    private static Regions Read(string text) => Regions.Read(Encoding.UTF8.GetBytes(text));

    private static string Asap(string type, string group, string corners) =>
        $"<ASAP_Annotations><Annotations><Annotation Name='Annotation 0' Type='{type}' PartOfGroup='{group}'>"
            + $"<Coordinates>{corners}</Coordinates></Annotation></Annotations></ASAP_Annotations>";

    private static string ImageScope(string layer, string shapes) =>
        $"<Annotations><Annotation Name='{layer}'><Regions>{shapes}</Regions></Annotation></Annotations>";

    private static string Shape(int type, int from, int to, int negative = 0) => $"<Region Type='{type}' Text='' NegativeROA='{negative}'>"
        + $"<Vertices><Vertex X='{from}' Y='{from}'/><Vertex X='{to}' Y='{to}'/></Vertices></Region>";
}
