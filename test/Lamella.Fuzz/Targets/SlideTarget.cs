namespace Lamella.Fuzz;

/// <summary>A format of slides: opens a file, and reads two corners of each level.</summary>
internal abstract class SlideTarget : IParser
{
    private const int Side = 24;

    public abstract IEnumerable<byte[]> CreateExamples(ScratchFile scratch);

    public void Parse(byte[] file, ScratchFile scratch)
    {
        using var slide = new ReopeningSlide(scratch.Write(file), new ShareRetryOptions { MaxAttempts = 1 }, Open, CancellationToken.None);
        var pixels = new byte[Side * Side * 4];
        foreach (var (index, level) in slide.Levels.Index())
        {
            var (width, height) = ((int)Math.Min(Side, level.Width), (int)Math.Min(Side, level.Height));
            slide.Read(index, 0, 0, width, height, pixels);
            slide.Read(index, level.Width - width, level.Height - height, width, height, pixels);
        }
    }

    /// <summary>Opens a file with Lamella's own reader, never with a slide library.</summary>
    protected abstract ISlide Open(string path);
}
