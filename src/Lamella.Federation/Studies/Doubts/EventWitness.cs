using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>A further column that shows who has died or relapsed, such as a cause of death. It tests how the event is read.</summary>
/// <param name="Marks">Whether it shows that for each patient.</param>
internal sealed partial record EventWitness(string Column, bool IsOfDeath, bool[] Marks)
{
    /// <summary>The p-value of Fisher's exact test, below which the marks lie with one side for a reason.</summary>
    private const double ByChance = 0.005;

    /// <summary>Marks lie with one side if their share there is at least so many times that of the other side.</summary>
    private const double MinRatio = 3;

    /// <summary>The share of a side that must be marked. A cause is often unknown, and another event may exclude the study's.</summary>
    private const double MinDeathShare = 0.2, MinRelapseShare = 0.5, MinCompetingShare = 0.9;

    /// <summary>A column with more different cells is no status.</summary>
    private const int MaxStatuses = 12;

    /// <summary>Reads a column as a witness; null if it shows no such thing.</summary>
    /// <param name="cells">Each patient's cell.</param>
    public static EventWitness? Read(string column, IEnumerable<string> cells)
    {
        var words = ColumnName.ToWords(column);
        var isOfDeath = IsNamedLikeDeath(column);
        if (isOfDeath || IsNamedLikeRelapse(column))
            return new EventWitness(column, isOfDeath, [.. cells.Select(IsFilled)]);

        var statuses = cells.Distinct().Take(MaxStatuses + 1).ToList();
        var dead = statuses.FindAll(cell => DeadWord().IsMatch(CodeNormaliser.KeyOf(cell)));
        if (statuses.Count <= MaxStatuses && dead.Count > 0)
            return new EventWitness(column, IsOfDeath: true, [.. cells.Select(dead.Contains)]);

        // Registries leave the last contact of the dead empty.
        var isOfLiving = LastContactName().IsMatch(words) && !DeathName().IsMatch(words);
        return isOfLiving ? new EventWitness(column, IsOfDeath: false, [.. cells.Select(cell => !IsFilled(cell))]) : null;
    }

    public static bool IsNamedLikeDeath(string column) => IsNamedLike(DeathName(), column);

    public static bool IsNamedLikeRelapse(string column) => IsNamedLike(RelapseName(), column);

    /// <summary>Gets whether its marks lie with the patients who are read as having had no event.</summary>
    /// <param name="hasEvent">Whether each patient is read as having had the event.</param>
    /// <param name="competes">Whether the study censors patients at another event, which the marks may then be.</param>
    public bool Contradicts(bool[] hasEvent, bool competes)
    {
        var events = hasEvent.Count(had => had);
        var others = hasEvent.Length - events;
        if (events == 0 || others == 0)
            return false;

        var marked = Marks.Count(isMarked => isMarked);
        var markedOthers = Marks.Where((isMarked, i) => isMarked && !hasEvent[i]).Count();
        var shareOfOthers = (double)markedOthers / others;
        var shareOfEvents = (double)(marked - markedOthers) / events;
        var usualShare = IsOfDeath ? MinDeathShare : MinRelapseShare;
        if (shareOfOthers < (competes ? MinCompetingShare : usualShare) || shareOfOthers < MinRatio * shareOfEvents)
            return false;
        return Hypergeometric.UpperTail(hasEvent.Length, others, marked, markedOthers) < ByChance;
    }

    private static bool IsNamedLike(Regex subject, string column)
    {
        var words = ColumnName.ToWords(column);
        return subject.IsMatch(words) && !OtherSubject().IsMatch(words);
    }

    private static bool IsFilled(string cell)
    {
        var key = CodeNormaliser.KeyOf(cell);
        if (key.Length == 0 || NumberCell.Parse(cell, '.') <= 0)
            return false;
        return !Nothing().IsMatch(key) && !MissingValue.IsUsualMark(cell, []);
    }

    [GeneratedRegex(@"death|\b(dead|died|deceased|dod|cod)\b|\btod|sterbe|verstorben|d[e\u00e9]c[e\u00e8]s|muerte|fallecim|[o\u00f3]bito")]
    private static partial Regex DeathName();

    [GeneratedRegex("relaps|recurr|rezidiv|progression|r[e\u00e9]cidiv")]
    private static partial Regex RelapseName();

    [GeneratedRegex(@"\blast (known )?(follow ?up|fu|contact|seen|alive|visit)")]
    private static partial Regex LastContactName();

    // Such a column is about the living, about other people, or about an event that competes with the study's.
    [GeneratedRegex(@"censor|\b(free|alive|no|non|not|without|or|last|other|competing|unrelated|family|prior|previous|score|risk)\b")]
    private static partial Regex OtherSubject();

    [GeneratedRegex(@"^(1 ?: ?)?(dead|died|deceased|expired|tot|verstorben|d\u00e9c\u00e9d\u00e9e?|fallecid[oa]|falecid[oa])\b")]
    private static partial Regex DeadWord();

    [GeneratedRegex(@"^(0 ?:|(no|n|none|not|nein|non|kein\w*|false|censored)\b)|\b(alive|living|lebt|lebend|vivante?|viv[oa]|free)\b")]
    private static partial Regex Nothing();
}
