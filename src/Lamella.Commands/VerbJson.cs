using System.CommandLine;
using System.Text.Json.Serialization;

namespace Lamella.Commands;

/// <summary>Prints the JSON document of <c>--json</c>, and nothing else, on standard output.</summary>
internal static class VerbJson
{
    private static readonly JsonSerializerOptions Options = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    public static Option<bool> CreateOption() => new("--json") { Description = "Print one JSON document." };

    /// <summary>Prints a value, on standard output unless another writer is given.</summary>
    public static void Write<T>(T value, TextWriter? to = null) => (to ?? Console.Out).WriteLine(JsonSerializer.Serialize(value, Options));
}
