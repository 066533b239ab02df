using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>An error that a person at the site can fix; only its code may leave the site.</summary>
/// <param name="Code">One of <see cref="ErrorCodes"/>.</param>
/// <param name="Fault">What happened.</param>
/// <param name="Remedy">What to do.</param>
internal sealed record JobRefusal(string Code, string Fault, string Remedy)
{
    /// <inheritdoc cref="LamellaException.Step"/>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal NextStep? Step { get; init; }

    internal static JobRefusal Of(LamellaException fault) => new(fault.Code, fault.Fault, fault.Remedy) { Step = fault.Step };

    internal LamellaException ToException() => new(Code, Fault, Remedy) { Step = Step };
}
