namespace Lamella.Pathology;

/// <summary>
/// A slide that survives short failures of a network share. After a failed read, it waits until the whole file is readable, opens the slide
/// again and repeats the read. If the read still fails, the slide is damaged. So is one whose content makes a reader throw anything else:
/// every slide is opened and read here, and none may stop the others.
/// </summary>
internal sealed class ReopeningSlide : ISlide
{
    /// <summary>Maximum pixels on a side: 10 cm at 0.1 um/px. No glass is larger.</summary>
    private const long MaxSide = 1 << 20;

    private readonly string path;
    private readonly ShareRetryOptions retry;
    private readonly Func<string, ISlide> open;
    private readonly CancellationToken cancellationToken;
    private readonly Lock gate = new();

    // Keep old handles open, because another thread may still use them.
    private readonly List<ISlide> opened = [];
    private volatile ISlide current;

    public ReopeningSlide(string path, ShareRetryOptions retry, Func<string, ISlide> open, CancellationToken cancellationToken)
    {
        (this.path, this.retry, this.open, this.cancellationToken) = (path, retry, open, cancellationToken);
        current = Reach(() =>
        {
            try
            {
                return Open();
            }
            catch (SlideException fault) when (fault.Finding.Code is FindingCodes.Unreadable or FindingCodes.Damaged)
            {
                RequireEveryByte();
                return Open();
            }
        });
        opened.Add(current);
    }

    public SlideInfo Info => current.Info;

    public IReadOnlyList<SlideLevel> Levels => current.Levels;

    public IReadOnlyList<IdentifyingInfo> Identifying => current.Identifying;

    public (double X, double Y) Read(int level, long x, long y, int width, int height, Span<byte> bgrx)
    {
        var used = current;
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return used.Read(level, x, y, width, height, bgrx);
            }
            catch (Exception fault) when (IsOfRead(fault) && (attempt == 1 || !IsThere()))
            {
                if (attempt > retry.MaxAttempts)
                    throw SlideException.Unreachable(path, "the network share keeps disconnecting");
                used = Reopened(used);
            }
            catch (Exception fault) when (fault is not SlideException && IsOfRead(fault))
            {
                throw Invalid(fault);
            }
        }
    }

    public void Dispose() => opened.ForEach(slide => slide.Dispose());

    private ISlide Open()
    {
        ISlide slide;
        try
        {
            slide = open(path);
        }
        catch (Exception fault) when (IsOfContent(fault))
        {
            throw Invalid(fault);
        }

        if (slide.Levels.All(level => level is { Width: > 0 and <= MaxSide, Height: > 0 and <= MaxSide }))
            return slide;
        slide.Dispose();
        throw SlideException.Damaged("its size in pixels is impossible");
    }

    /// <summary>Returns true if an exception follows from the bytes of the file, and not from the disk, its rights or the caller.</summary>
    private static bool IsOfContent(Exception fault) => fault is EndOfStreamException
        or not (LamellaException or IOException or UnauthorizedAccessException or OperationCanceledException or ObjectDisposedException);

    private static bool IsOfRead(Exception fault) => fault is SlideException or IOException || IsOfContent(fault);

    private static SlideException Invalid(Exception fault) => SlideException.Damaged("its content is invalid", fault);

    private ISlide Reopened(ISlide failed)
    {
        lock (gate)
        {
            // Another thread has already reopened the slide.
            if (current != failed)
                return current;
            var again = Reach(() =>
            {
                RequireEveryByte();
                return Open();
            });
            opened.Add(again);
            return current = again;
        }
    }

    private void RequireEveryByte()
    {
        foreach (var file in SlideOpener.FilesOf(path).Where(file => !SpecialFile.Is(file)))
            ShareRetry.ReadWhole(file, cancellationToken);
    }

    /// <summary>Checks that every byte is readable now.</summary>
    private bool IsThere()
    {
        try
        {
            RequireEveryByte();
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }

    private ISlide Reach(Func<ISlide> work)
    {
        try
        {
            return ShareRetry.Run(retry, work, cancellationToken);
        }
        catch (UnauthorizedAccessException fault)
        {
            throw SlideException.NotPermitted(fault);
        }
        catch (IOException fault)
        {
            throw SlideException.Unreachable(path,
                fault is FileNotFoundException or DirectoryNotFoundException ? "it does not exist" : "reading failed", fault);
        }
    }
}
