namespace Lamella.Pathology;

/// <summary>
/// Finds a table's ids, or its names of slides, in the name of a file. The time does not grow with the table, because each run of the
/// name's parts is looked up by its key.
/// </summary>
internal sealed class NameSearch
{
    /// <summary>Shorter ids also occur in dates and in the numbers of blocks.</summary>
    private const int MinIdLength = 3, MinNumberLength = 5;

    /// <summary>A number of this length is taken for an id anywhere in a name that has no other number.</summary>
    private const int MinLoneNumberLength = 3;

    private readonly Dictionary<string, List<Entry>> byKey = [];
    private readonly SortedSet<int> lengths = [];

    /// <param name="names">Each id or cell with its patient, and the text of it that a file's name would have.</param>
    public NameSearch(IEnumerable<(string Patient, string Name, string Text)> names)
    {
        foreach (var (patient, name, text) in names)
        {
            var parts = new NameParts(text);
            if (parts.Count == 0)
                continue;

            if (!byKey.TryGetValue(parts.Key, out var same))
                byKey[parts.Key] = same = [];
            same.Add(new Entry(patient, name, parts.GetText(0, parts.Count)));
            lengths.Add(parts.Count);
        }
    }

    /// <summary>Gets whether an id is too long to be in a name by chance.</summary>
    public static bool IsDistinctive(string id) => id.Length >= (id.All(char.IsDigit) ? MinNumberLength : MinIdLength);

    /// <summary>Gets whether an id has both a letter and a digit, as P1 has. That is no part of a date, but may be a block.</summary>
    public static bool IsLabel(string id) => id.Any(char.IsLetter) && id.Any(char.IsDigit);

    /// <summary>Chooses among the claims to one name. Several patients remain if the name fits each of them.</summary>
    public static List<NameClaim> Choose(List<NameClaim> claims)
    {
        // Of two ids that overlap, the longer one is meant: P1-2, not P1.
        var chosen = KeepOutermost(claims);
        if (chosen.Exists(claim => claim.IsPlain))
            chosen.RemoveAll(claim => !claim.IsPlain);

        // P1_2 may be a second slide of P1, or P1-2 with another sign. So a literal id is never overruled by one in another spelling.
        var literal = KeepOutermost(claims.FindAll(claim => claim.IsLiteral));
        chosen.RemoveAll(claim => literal.Exists(exact => exact.First == claim.First && exact.End == claim.End));
        return [.. literal.Concat(chosen).DistinctBy(claim => claim.Patient)];
    }

    /// <summary>Finds the claims to a name. Short numbers count only if no distinctive id is there.</summary>
    public List<NameClaim> Find(NameParts name)
    {
        var distinctive = new List<NameClaim>();
        var brief = new List<NameClaim>();
        foreach (var claim in FindAnywhere(name))
        {
            if (claim.IsWhole || IsDistinctive(name.GetText(claim.First, claim.End)))
                distinctive.Add(claim);
            else if (claim.IsPlain)
                brief.Add(claim);
        }

        if (distinctive.Count > 0)
            return [.. distinctive, .. brief.Where(claim => IsRival(claim, distinctive[0], name))];

        // In 17_2, either number may be the patient's.
        var isAtIdPlace = brief.Exists(claim => IsPlaceOfId(name, claim));
        return isAtIdPlace ? brief.FindAll(claim => claim.First == 0 || name.IsNumber(claim.First) || IsPlaceOfId(name, claim)) : [];
    }

    /// <summary>Finds the claims to a name that would count if their row were the only one.</summary>
    public IEnumerable<NameClaim> FindEach(NameParts name) => FindAnywhere(name).Where(claim => claim.IsWhole
        || IsDistinctive(name.GetText(claim.First, claim.End)) || (claim.IsPlain && IsPlaceOfId(name, claim)));

    private static List<NameClaim> KeepOutermost(List<NameClaim> claims) => claims.FindAll(claim => !claims.Exists(claim.IsInside));

    /// <summary>In P14_P9 and in A1_P14, the short id may be a patient's too. In P14_A1, it is a block.</summary>
    private static bool IsRival(NameClaim brief, NameClaim distinctive, NameParts name)
    {
        if (!IsLabel(brief.Name))
            return false;

        var startsAlike = name.GetKey(brief.First, brief.First + 1).SequenceEqual(name.GetKey(distinctive.First, distinctive.First + 1));
        return startsAlike || IsPlaceOfId(name, brief);
    }

    /// <summary>
    /// Gets whether a short id with a letter has a name's first digit. A number must start a name that is no date, or be its only one.
    /// </summary>
    private static bool IsPlaceOfId(NameParts name, NameClaim claim)
    {
        var id = name.GetText(claim.First, claim.End);
        if (IsLabel(id))
            return claim.First == 0 || !name.GetText(0, claim.First).Any(char.IsDigit);

        var otherNumbers = Enumerable.Range(0, name.Count)
            .Where(part => (part < claim.First || part >= claim.End) && name.IsNumber(part))
            .Select(part => name.GetText(part, part + 1))
            .ToList();
        if (claim.First == 0)
            return otherNumbers is [] or [{ Length: 1 }];
        return otherNumbers.Count == 0 && id.Length >= MinLoneNumberLength;
    }

    private IEnumerable<NameClaim> FindAnywhere(NameParts name)
    {
        var lookup = byKey.GetAlternateLookup<ReadOnlySpan<char>>();
        foreach (var length in lengths)
        {
            for (var first = 0; first + length <= name.Count; first++)
            {
                var end = first + length;

                // Letters may touch an id on one side, as in P001HE. In the middle of a word, such as a checksum, it is chance.
                var startsWord = name.HasBreakAt(first);
                var endsWord = name.HasBreakAt(end);
                if ((!startsWord && !endsWord) || !lookup.TryGetValue(name.GetKey(first, end), out var entries))
                    continue;

                var text = name.GetText(first, end);
                foreach (var entry in entries)
                {
                    yield return new NameClaim(entry.Patient, entry.Name, first, end)
                    {
                        IsWhole = length == name.Count,
                        IsPlain = startsWord && endsWord && text.Equals(entry.Text, StringComparison.OrdinalIgnoreCase),
                        IsLiteral = startsWord && endsWord && text == entry.Text,
                    };
                }
            }
        }
    }

    private sealed record Entry(string Patient, string Name, string Text);
}
