using System.Text.Json.Serialization;

namespace Lamella.Transport;

/// <summary>An error as the local socket transmits it.</summary>
/// <param name="Fault">What happened.</param>
/// <param name="Remedy">What to do.</param>
public sealed record LocalFault(string Code, string Fault, string Remedy)
{
    /// <summary>Gets the remedy as data; see <see cref="LamellaException.Step"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NextStep? Step { get; init; }

    public static LocalFault Of(LamellaException fault) => new(fault.Code, fault.Fault, fault.Remedy) { Step = fault.Step };
}
