using System.Text.Json.Serialization;

namespace Lamella.Commands;

/// <summary>The result of a check.</summary>
/// <param name="Found">What was found.</param>
/// <param name="Remedy">What to do; empty: nothing.</param>
/// <param name="Code">Error code; may be empty.</param>
public sealed record HealthFinding(string Check, HealthVerdict Verdict, string Found, string Remedy = "", string Code = "")
{
    /// <summary>Gets the remedy as data; see <see cref="LamellaException.Step"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NextStep? Step { get; init; }

    /// <summary>Describes the finding in one line: code, text and remedy.</summary>
    public string Describe() => string.Join(' ', new[] { Code, Found, Remedy }.Where(part => part.Length > 0));

    /// <summary>Creates a finding from an error.</summary>
    public static HealthFinding Of(string check, LamellaException fault) =>
        new(check, HealthVerdict.Fail, fault.Fault, fault.Remedy, fault.Code) { Step = fault.Step };

    /// <summary>Gets the finding with a remedy that a page can put in its own words.</summary>
    public HealthFinding With(NextStep step) => this with { Remedy = step.ToString(), Step = step };
}
