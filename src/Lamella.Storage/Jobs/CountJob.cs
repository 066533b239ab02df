using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Counts a cohort's patients for a question.</summary>
/// <param name="Question">The question as its canonical text.</param>
/// <param name="Map">The cohort's map; paths in full.</param>
internal sealed record CountJob(string Question, SiteId Site, SiteMap Map) : JobSpec
{
    [JsonIgnore]
    public override IEnumerable<string> Reads => FilesOf(Map);
}

/// <param name="Counts">The exact counts, which stay at the hospital.</param>
/// <param name="Warning">A doubt whether the slides have the encoder that is asked for; null for none.</param>
internal sealed record CountResult(QuestionCounts Counts, ImmutableArray<DataDoubt> Doubts, string? Warning = null);
