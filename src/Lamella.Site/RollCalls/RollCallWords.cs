using System.Buffers.Binary;

namespace Lamella.Site;

/// <summary>
/// Computes and compares the twelve words of a roll call: 192 bits of a SHA-256 over the federation's name, the coordinator's ledger key,
/// and each member's name and signing key. A coordinator needs about 2^96 tries to find two lists of members with the same words.
/// </summary>
internal static class RollCallWords
{
    /// <summary>Number of words.</summary>
    public const int Count = 12;

    private const string Domain = "lamella-roll-call-1";

    /// <summary>Gets the sites that are not revoked, in the order of their names.</summary>
    public static IEnumerable<SiteState> GetMembers(FederationState state) => state.Sites.Values.Where(site => !site.IsRemoved);

    /// <summary>Computes the words, separated by spaces.</summary>
    public static string Compute(FederationState state)
    {
        string[] fields =
            [Domain, state.Federation, state.CoordinatorKey, .. GetMembers(state).SelectMany(m => new[] { m.Site.Value, m.PublicKey })];
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        Span<byte> length = stackalloc byte[sizeof(int)];
        foreach (var field in fields.Select(Encoding.UTF8.GetBytes))
        {
            BinaryPrimitives.WriteInt32BigEndian(length, field.Length);
            hash.AppendData(length);
            hash.AppendData(field);
        }

        return SixWords.Spell(hash.GetHashAndReset(), Count);
    }

    /// <summary>Splits what a person typed into words in lower case. Spaces and punctuation separate them.</summary>
    public static string[] Split(string typed) => string.Concat(typed.Select(c => char.IsLetterOrDigit(c) ? char.ToLowerInvariant(c) : ' '))
        .Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
