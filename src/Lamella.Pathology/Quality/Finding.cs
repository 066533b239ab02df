using System.Text.Json.Serialization;

namespace Lamella.Pathology;

/// <summary>A finding about a slide. Its text contains no file name and no patient.</summary>
/// <param name="Code">A stable code from <see cref="FindingCodes"/>, e.g. <c>no-resolution</c>.</param>
/// <param name="Verdict">The verdict that results from this finding.</param>
/// <param name="Words">What was found, with numbers and units, and what to do.</param>
internal sealed record Finding(string Code, SlideVerdict Verdict, string Words)
{
    /// <summary>Gets the file that is used instead of a duplicate; null for other findings. Its name never leaves the hospital.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? UsedFile { get; init; }

    /// <summary>Gets the words for a page, if those for a terminal name an option; otherwise null.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal string? OnPage { get; init; }

    /// <summary>Continues the words with what to do, for a terminal and for a page.</summary>
    internal Finding Then(NextStep step) => this with { Words = $"{Words} {step}", OnPage = $"{Words} {step.OnPage ?? step.Advice + "."}" };
}
