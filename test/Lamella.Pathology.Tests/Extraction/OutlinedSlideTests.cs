using NetVips;

namespace Lamella.Pathology.Tests;

/// <summary>Tests on slides with 4 x 4 tiles of tissue, from 224 to 1,120 px of the scanned area.</summary>
public abstract class OutlinedSlideTests : ExtractionTests
{
    protected const int Side = 1344, Offset = 448;

    protected string RegionFolder => Directory.CreateDirectory(PathOf("regions")).FullName;

    protected void Draw(string name, params string[] features) =>
        File.WriteAllText(Path.Combine(RegionFolder, name), $"[{string.Join(',', features)}]");

    protected static string Strip(string className, int left, int right, string key = "classification") => $$$"""
        {"type":"Feature","properties":{"{{{key}}}":"{{{className}}}"},
        "geometry":{"type":"Polygon","coordinates":[[[{{{left}}},224],[{{{right}}},224],[{{{right}}},1120],[{{{left}}},1120]]]}}
        """;

    /// <summary>Writes a slide of .5 um/px. In Leica's format, which counts in nanometres, its scan has an offset.</summary>
    protected void Paint(string name, byte glass = 245)
    {
        var pixels = RgbImage.Blank(Side, Side, glass).Pixels;
        new PlainTissue(224, 224, 896, 896).Paint(0, 0, Side, pixels);
        using var raw = Image.NewFromMemory(pixels, Side, Side, 3, Enums.BandFormat.Uchar);
        using var image = raw.Mutate(mutable => mutable.Set(GValue.RefStrType, "image-description", Path.GetExtension(name) != ".scn" ? ""
            : $"""
            <?xml version="1.0"?><scn xmlns="http://www.leica-microsystems.com/scn/2010/10/01">
            <collection sizeX="{500 * (Side + Offset)}" sizeY="{500 * 2 * Side}"><barcode/><image>
            <creationDate>2021-02-03T00:00:00Z</creationDate><device model="Test" version="1"/>
            <pixels><dimension sizeX="{Side}" sizeY="{Side}" r="0" ifd="0"/></pixels>
            <view sizeX="{500 * Side}" sizeY="{500 * Side}" offsetX="{500 * Offset}" offsetY="0"/>
            <scanSettings><objectiveSettings><objective>20</objective></objectiveSettings><illuminationSettings>
            <numericalAperture>0.5</numericalAperture><illuminationSource>brightfield</illuminationSource>
            </illuminationSettings></scanSettings>
            </image></collection></scn>
            """));
        image.Tiffsave(SlideOf(name), tile: true, xres: 2000, yres: 2000, resunit: Enums.ForeignTiffResunit.Cm);
    }
}
