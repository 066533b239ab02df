using System.Text.Json.Nodes;

namespace Lamella.Evidence;

/// <summary>Tells people which version of a proposal a study is, and all that has changed in it.</summary>
/// <param name="Number">Its number, from 1.</param>
/// <param name="Since">The number of the version with which it is compared; 0 for a first version.</param>
/// <param name="Next">The hash of the version that has replaced it; null for none.</param>
internal sealed record StudyVersion(int Number, int Since, ImmutableArray<StudyChange> Changes, string? Next)
{
    private const string None = "none";

    /// <summary>The words for keys of the protocol whose own names say little.</summary>
    private static readonly Dictionary<string, string> Names = new()
    {
        ["study"] = "short name",
        ["sites"] = "hospital",
        ["dictionary"] = "variable",
        ["include"] = "inclusion criteria",
        ["task"] = "outcome",
        ["split"] = "testing",
        ["privacy"] = "differential privacy",
        ["externalPrivacy"] = "differential privacy of the external hospitals",
    };

    /// <param name="reader">
    /// The hospital that reads it, which is shown all changes since the last version that it has dealt with; null for the researcher.
    /// </param>
    /// <returns>Null for a proposal that was never corrected.</returns>
    public static StudyVersion? Of(FederationState state, StudyState study, SiteId? reader)
    {
        var earlier = state.ListEarlierVersions(study);
        var next = study.Cancellation is null ? null : state.FindNextVersion(study)?.Study;
        if (earlier.Count == 0)
            return next is null ? null : new StudyVersion(Number: 1, Since: 0, Changes: [], next);

        var known = earlier[0];
        if (reader is { } site)
            known = earlier.Find(version => version.Answers.ContainsKey(site) || version.ChangeRequests.ContainsKey(site)) ?? earlier[^1];
        return new StudyVersion(earlier.Count + 1, earlier.Count - earlier.IndexOf(known), [.. Compare(known, study)], next);
    }

    private static IEnumerable<StudyChange> Compare(StudyState old, StudyState now)
    {
        if (old.Proposal.Purpose != now.Proposal.Purpose)
            yield return new StudyChange("Purpose", old.Proposal.Purpose, now.Proposal.Purpose);
        if (!old.Proposal.Metrics.SequenceEqual(now.Proposal.Metrics))
            yield return new StudyChange("Results that leave", DescribeMetrics(old), DescribeMetrics(now));
        foreach (var (key, values) in ProtocolDifferences.List([old.Protocol, now.Protocol]))
            yield return new StudyChange(Name(key), Describe(values[0]), Describe(values[1]));
    }

    private static string DescribeMetrics(StudyState study) =>
        string.Join("; ", study.Proposal.Metrics.Select(SiteMetrics.Describe).DefaultIfEmpty(None));

    private static string Name(string key)
    {
        var parts = key.Split('.');
        var first = Names.GetValueOrDefault(parts[0]) ?? ColumnName.ToWords(parts[0]);
        return ReportFormat.Capital(string.Join(": ", parts.Skip(1).Prepend(first)));
    }

    private static string Describe(JsonNode? value) => value switch
    {
        null or JsonArray { Count: 0 } => None,
        JsonArray list => string.Join(", ", list.Select(DescribePart)),
        JsonObject group => string.Join(", ", group.Select(entry => $"{entry.Key}: {DescribePart(entry.Value)}")),
        _ => value.ToString() is { Length: > 0 } text ? text : None,
    };

    private static string DescribePart(JsonNode? value) => value is JsonArray or JsonObject ? $"({Describe(value)})" : Describe(value);
}

internal sealed record StudyChange(string What, string Old, string New);
