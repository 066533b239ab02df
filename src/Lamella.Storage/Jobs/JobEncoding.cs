using System.Reflection;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Lamella.Storage;

/// <summary>
/// Reads and writes jobs and results without preparing the types that they lack. By itself, the serialiser compiles code for every kind of
/// job and answer before it reads one, which takes longer than most workers need for their work. The bytes are the serialiser's own.
/// </summary>
internal static class JobEncoding
{
    /// <summary>How the JSON of each kind of job begins.</summary>
    private static readonly Dictionary<Type, byte[]> Openings = typeof(JobSpec).GetCustomAttributes<JsonDerivedTypeAttribute>()
        .ToDictionary(kind => kind.DerivedType, kind => Encoding.UTF8.GetBytes($"{{\"kind\":\"{kind.TypeDiscriminator}\","));

    public static byte[] Encode(JobSpec job)
    {
        var fields = JsonSerializer.SerializeToUtf8Bytes(job, job.GetType(), JobFolder.Json);
        return [.. Openings[job.GetType()], .. fields.AsSpan("{".Length)];
    }

    /// <param name="source">The file, for messages.</param>
    /// <exception cref="JsonException">The JSON is no job.</exception>
    public static JobSpec Decode(string source, byte[] json)
    {
        var (type, opening) = Openings.FirstOrDefault(kind => json.AsSpan().StartsWith(kind.Value));

        // Another program may lay its jobs out differently, or state a version.
        if (type is null || json.AsSpan().IndexOf(Encoding.UTF8.GetBytes(FormatVersion.Key)) >= 0)
            return FormatVersion.Deserialize<JobSpec>(source, json, JobFolder.Json);
        byte[] fields = [(byte)'{', .. json.AsSpan(opening.Length)];
        return (JobSpec)JsonSerializer.Deserialize(fields, type, JobFolder.Json)!;
    }

    /// <summary>Hides the types of an answer's optional parts from the serialiser, until it meets such a part.</summary>
    public static void DeferParts(JsonTypeInfo type)
    {
        if (type.Type != typeof(JobResult) && type.Type != typeof(CohortDescription))
            return;
        for (var i = 0; i < type.Properties.Count; i++)
        {
            if (type.Properties[i] is not { IsSetNullable: true, Set: not null, AssociatedParameter: null } part)
                continue;
            var deferred = type.CreateJsonPropertyInfo(typeof(object), part.Name);
            deferred.Get = part.Get;
            deferred.Set = part.Set;
            deferred.CustomConverter = new PartConverter(Nullable.GetUnderlyingType(part.PropertyType) ?? part.PropertyType);
            type.Properties[i] = deferred;
        }
    }

    private sealed class PartConverter(Type part) : JsonConverter<object>
    {
        public override object? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            JsonSerializer.Deserialize(ref reader, part, options);

        public override void Write(Utf8JsonWriter writer, object value, JsonSerializerOptions options) =>
            JsonSerializer.Serialize(writer, value, part, options);
    }
}
