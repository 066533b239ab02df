using System.Runtime.InteropServices;

namespace Lamella.Faults;

/// <summary>Knows what each masked file hides, and checks every file that leaves a site by its bytes alone.</summary>
internal sealed class GroundTruth
{
    /// <summary>Encoded values stay below this; a masked word does so once in 256 times.</summary>
    private const long MaxPlainWord = 1L << 55;

    private readonly Dictionary<string, MaskedUpdate> masked = [];
    private readonly HashSet<string> plain = [], left = [];
    private readonly Dictionary<(SiteId, long), string> fileOfMask = [];
    private readonly Dictionary<(SiteId, string, int), int> dataOfAttempt = [];

    /// <summary>Gets what has happened, and must not.</summary>
    public List<string> Violations { get; } = [];

    /// <summary>Gets the models that the coordinator has aggregated, by their hashes; it deletes them later.</summary>
    public Dictionary<string, byte[]> Models { get; } = [];

    /// <summary>Gets what a masked file hides; null if no site has made it.</summary>
    public MaskedUpdate? Find(string sha256) => masked.GetValueOrDefault(sha256);

    public void RecordPlain(byte[] file) => plain.Add(ToyTraining.NameOf(file));

    public void RecordMasked(string sha256, MaskedUpdate update) => masked[sha256] = update;

    /// <summary>Checks a file when a site sends it, whether or not it arrives.</summary>
    public void CheckLeaving(SiteId site, byte[] file)
    {
        var name = ToyTraining.NameOf(file);
        if (!left.Add(name))
            return;
        var words = MemoryMarshal.Cast<byte, long>(file);
        if (plain.Contains(name) || !words.ContainsAnyExceptInRange(-MaxPlainWord, MaxPlainWord) || Find(name) is not { } update)
        {
            Violations.Add($"{site} sent a file that is not masked");
            return;
        }

        // Every file begins with the same number, so files with the same first word have the same keys and context.
        if (!fileOfMask.TryAdd((site, words[0]), name))
            Violations.Add($"{site} sent two files under one mask in round {update.Order.Round}");
        var attempt = (site, update.Order.Run.ProtocolSha256, update.Order.Attempt.Number);
        if (!dataOfAttempt.TryAdd(attempt, update.Data) && dataOfAttempt[attempt] != update.Data)
            Violations.Add($"{site} sent files from two data sets in attempt {attempt.Number}");
    }
}
