namespace Lamella.Fuzz;

/// <summary>The TIFF slides that Lamella decodes itself.</summary>
internal sealed class TiffTarget : SlideTarget
{
    private static readonly int[] Eosin = [190, 90, 160];
    private static readonly TiffPage Scene = new(32, 32, (x, y, colour) => Eosin[colour] + x + y) { Tile = 16 };

    public override IEnumerable<byte[]> CreateExamples(ScratchFile scratch) =>
    [
        scratch.Capture(path => TiffExamples.WriteStrip(path, [220, 120, 180])),
        scratch.Capture(path => TiffWriter.WriteOme(path, TiffWriter.Describe("one", Scene) + TiffWriter.Describe("two", Scene),
            Scene with { Smaller = [Scene.Halve()] }, Scene)),
    ];

    protected override ISlide Open(string path) =>
        OmeTiff.Open(path, hasAllScenes: false) ?? PlainTiff.Open(path, hasAllScenes: false, OpenFirstImage) ?? OpenFirstImage(path);

    private static ISlide OpenFirstImage(string path) =>
        RgbJpegTiff.Open(path) ?? throw SlideException.Unreadable("it is another format");
}
