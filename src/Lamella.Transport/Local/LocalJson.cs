using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace Lamella.Transport;

/// <summary>Serialises messages on the local socket: JSON with camel-case names, one document a line.</summary>
internal static class LocalJson
{
    public static JsonSerializerOptions Options { get; } = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };
}
