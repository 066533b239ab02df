namespace Lamella.Fuzz;

/// <summary>DICOM slides: plain and compressed, with all tiles and with some.</summary>
internal sealed class DicomTarget : SlideTarget
{
    public override IEnumerable<byte[]> CreateExamples(ScratchFile scratch)
    {
        var (plain, compressed) = (DicomWriter.Plain(4, 220, 120, 180), DicomWriter.Gradient());
        return
        [
            scratch.Capture(path => new DicomWriter { Side = 4, Area = (0.0005, 2) }.Write(path, plain, plain)),
            scratch.Capture(path => new DicomWriter { Side = 4, Rows = 2, Places = [(1, 1)] }.Write(path, plain)),
            scratch.Capture(path => new DicomWriter { Syntax = "1.2.840.10008.1.2.4.90", HasTable = true, Places = [(0, 0), (1, 0)] }
                .Write(path, compressed, compressed)),
        ];
    }

    protected override ISlide Open(string path) => DicomSlide.Open(path);
}
