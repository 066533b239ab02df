using System.Collections.Concurrent;
using System.Diagnostics;

namespace Lamella.Site;

/// <summary>Reads a policy's file whenever it has changed. Thread-safe.</summary>
internal sealed class PolicyFile(string path)
{
    /// <summary>Changes that follow each other faster than this can leave a file's status the same.</summary>
    private static readonly TimeSpan Resolution = TimeSpan.FromSeconds(1);

    private readonly Lock reading = new();
    private readonly bool isFixed;
    private (FileStatus? Status, long Since, bool IsSettled) seen;
    private Loaded? last;
    private int edition;
    private bool isBroken;

    /// <summary>Creates a policy without a file.</summary>
    public PolicyFile(SitePolicy policy)
        : this(SiteFolder.PolicyName) => (last, isFixed) = (new Loaded("", policy, []), true);

    public string Path => path;

    /// <summary>Gets a number that changes with the policy, and when an invalid file is corrected, so that blocked work resumes.</summary>
    public int Edition
    {
        get
        {
            _ = ReadLastValid();
            return Volatile.Read(ref edition);
        }
    }

    /// <summary>Gets the policy, or the last valid one; null if there never was one.</summary>
    public SitePolicy? ReadLastValid()
    {
        try
        {
            return Read().Policy;
        }
        catch (LamellaException)
        {
            return Volatile.Read(ref last)?.Policy;
        }
    }

    /// <exception cref="LamellaException">The file is missing or invalid.</exception>
    public Loaded Read()
    {
        lock (reading)
        {
            var status = isFixed ? null : FileStatus.Of(path);
            if (isFixed || (status == seen.Status && seen.IsSettled && !isBroken))
                return last!;
            seen = status == seen.Status ? (status, seen.Since, Stopwatch.GetElapsedTime(seen.Since) > Resolution)
                : (status, Stopwatch.GetTimestamp(), false);
            var wasBroken = isBroken;
            isBroken = true;
            var text = ReadText();
            if (wasBroken || text != last?.Text)
            {
                last = new Loaded(text, PolicyReader.ReadOrThrow(path), []);
                edition++;
            }

            isBroken = false;
            return last;
        }
    }

    private string ReadText()
    {
        if (!File.Exists(path))
            throw new LamellaException(ErrorCodes.PolicyRefused, $"There is no policy at '{path}', so all studies are forbidden.",
                new NextStep("Create the file (docs/guides/steward/policy.md), then check it", "site policy"));
        try
        {
            return SourceFile.ReadText(path, "policy", ErrorCodes.PolicyInvalid);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new LamellaException(ErrorCodes.PolicyRefused, $"Reading the policy '{path}' failed ({fault.Message}), so all studies "
                + "are forbidden.", "Give the site's account permission to read the file.", fault);
        }
    }

    /// <summary>A valid policy, and its objections to the studies that were checked against it.</summary>
    internal sealed record Loaded(string Text, SitePolicy Policy, ConcurrentDictionary<string, IReadOnlyList<string>> ObjectionsByStudy);
}
