namespace Lamella.Fuzz;

/// <summary>The TIFF slides that Lamella decodes itself.</summary>
internal sealed class TiffTarget : SlideTarget
{
    public override IEnumerable<byte[]> CreateExamples(ScratchFile scratch) =>
        [scratch.Capture(path => TiffExamples.WriteStrip(path, [220, 120, 180]))];

    protected override ISlide Open(string path) => RgbJpegTiff.Open(path) ?? throw SlideException.Unreadable("it is another format");
}
