using System.Text.RegularExpressions;

namespace Lamella.Worker;

/// <summary>
/// Finds the names that count a person's slides, whatever her outcomes: P012_1 and P012_2, or patient_044_node_2. The
/// patients of a hospital are counted too, as in 03-001, but with longer numbers.
/// </summary>
internal static partial class CountedNames
{
    /// <summary>So many starts of a name are tried.</summary>
    private const int MaxWords = 12;

    /// <summary>Lists the ways to join names by their starts.</summary>
    /// <param name="areIds">Whether the names are ids. A file's name must call its start a person, since it may count a batch.</param>
    public static IEnumerable<string?[]> ListStarts(IReadOnlyList<string> names, bool areIds)
    {
        var words = names.Select(name => Word().Matches(name.ToLowerInvariant()).Select(word => word.Value).ToArray()).ToList();
        var longest = Math.Min(MaxWords, words.Select(own => own.Length).DefaultIfEmpty().Max());
        for (var kept = 1; kept < longest; kept++)
        {
            if (JoinIfCounted(words, kept, areIds) is { } starts)
                yield return starts;
        }
    }

    /// <returns>Each name's start; null unless most names with a common start differ next in a counter.</returns>
    private static string?[]? JoinIfCounted(List<string[]> words, int kept, bool areIds)
    {
        string?[] starts = [.. words.Select(own => own.Length == 0 ? null : string.Join(' ', own.Take(kept)))];
        var nextWords = starts.Zip(words).ToLookup(name => name.First, name => name.Second.ElementAtOrDefault(kept) ?? "");
        var shared = nextWords.Where(group => group.Key is not null && group.Count() > 1).ToList();
        var counted = shared.Count(group => IsSeries([.. group]) && group.All(next => IsCounter(group.Key!, next, areIds)));
        return counted > 0 && counted >= Grouping.MinAgreeing * shared.Count ? starts : null;
    }

    /// <summary>Letters that count slides begin early in the alphabet, or mean right or tumour. Those of a random code do not.</summary>
    private static bool IsSeries(HashSet<string> nextWords)
    {
        var areLetters = nextWords.All(word => word is [var only] && char.IsLetter(only));
        return nextWords.Count > 1 && (!areLetters || nextWords.Overlaps(["a", "b", "r", "t"]));
    }

    private static bool IsCounter(string start, string next, bool isId)
    {
        if (Person().IsMatch(start))
            return true;
        if (!isId || Collection().IsMatch(start) || start.Count(char.IsDigit) < 2)
            return false;
        if (next.Length == 0 || ShortCounter().IsMatch(next))
            return true;

        // A longer number counts slides only where a word says so.
        var isAnnounced = Part().IsMatch($"{start} {next}") || ShortPerson().IsMatch(start);
        if (isAnnounced && LongCounter().IsMatch(next))
            return true;
        return SlideColumns.IsFirstSpecimen(next) || SlideColumns.IsOtherSpecimen(next) || Stains.IsRoutine(next) || Part().IsMatch(next);
    }

    // A single letter behind a number of several digits is a word of its own, as in P012b.
    [GeneratedRegex(@"\p{L}*[0-9]{2,}(?=\p{L}[0-9]?(?![\p{L}\p{N}]))|[\p{L}\p{N}]+")]
    private static partial Regex Word();

    [GeneratedRegex(@"\b(patient|pat|pt|person|subject|subj|donor|participant) ?[0-9]+\b")]
    private static partial Regex Person();

    [GeneratedRegex(@"\b(p|case) ?[0-9]{2,}\z")]
    private static partial Regex ShortPerson();

    [GeneratedRegex(@"\b(tma|batch|plate|rack|site|cent(re|er)|hospital|cohort) ?[0-9]+\z|\b(patient|pat|pt|p|case|subject)\z"
        + @"|\A(19|20)[0-9]{2}\z")]
    private static partial Regex Collection();

    [GeneratedRegex(@"\A(\p{L}|[0-9]|[\p{L}-[p]][1-9]|ii+|iv)\z")]
    private static partial Regex ShortCounter();

    [GeneratedRegex(@"\A\p{L}*[0-9]{1,2}\z")]
    private static partial Regex LongCounter();

    [GeneratedRegex(@"\b(slide|node|ln|block|section|level|core|sample|specimen|lesion|visit|scan|roi|region|dx|left|right) ?[0-9]*\z")]
    private static partial Regex Part();
}
