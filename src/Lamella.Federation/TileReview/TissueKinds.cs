using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>The rules for the kinds of tissue among which pathologists choose.</summary>
internal static partial class TissueKinds
{
    /// <summary>Each kind has a digit key, and 0 stands for any other tissue.</summary>
    public const int MinCount = 2, MaxCount = 9;

    public const string NamePattern = "^(?!other$)[A-Za-z][A-Za-z0-9 ,()/-]{0,39}$";
    public const string NameRule = "1 to 40 letters, digits and spaces, starting with a letter, not 'other'";

    /// <summary>Gets the kinds that suit most carcinomas in H&amp;E.</summary>
    public static ImmutableArray<string> Ready { get; } =
        ["tumour", "stroma", "lymphocytes", "necrosis", "normal epithelium", "fat", "artefact"];

    /// <summary>Gets the kinds of a protocol, or else the ready ones.</summary>
    public static ImmutableArray<string> Offer(StudyProtocol protocol) => protocol.Reporting.TileCategories ?? Ready;

    /// <summary>Gets whether proposed patterns, if there are any, could be kinds of a later study.</summary>
    public static bool AreProposals(ImmutableArray<string>? patterns) =>
        patterns is not { } names || (names.Length <= MaxCount && names.All(IsName));

    /// <summary>Gets whether a text can name a tissue. Unlike a protocol's <see cref="NamePattern"/>, this allows accents.</summary>
    private static bool IsName(string? text) => text is not null && Name().IsMatch(text);

    /// <summary>Gets what is wrong with a list of kinds; null for nothing.</summary>
    public static string? FindFault(ImmutableArray<string> kinds)
    {
        if (kinds.Length is < MinCount or > MaxCount)
            return $"A review needs {MinCount} to {MaxCount} kinds of tissue, not {kinds.Length}.";
        if (kinds.RemoveAll(IsName) is [var invalid, ..])
            return $"'{invalid}' is invalid as a kind of tissue. A name has {NameRule}.";
        var repeated = kinds.GroupBy(kind => kind, StringComparer.OrdinalIgnoreCase).FirstOrDefault(same => same.Count() > 1);
        return repeated is null ? null : $"'{repeated.Key}' is listed twice.";
    }

    [GeneratedRegex(@"\A(?!(?i:other)\z)\p{L}[\p{L}\p{M}0-9 ,()/-]{0,39}\z", RegexOptions.CultureInvariant)]
    private static partial Regex Name();
}
