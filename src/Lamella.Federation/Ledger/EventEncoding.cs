using System.Runtime.InteropServices;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Lamella.Federation;

/// <summary>
/// Encodes events canonically: UTF-8 JSON without white space, <c>event</c> first and then the keys in ordinal order, without nulls, enums
/// by name, numbers in shortest round-trip form, minimal escaping. An event's name is its version: a changed event gets a new name, and the
/// old one stays readable.
/// </summary>
internal static class EventEncoding
{
    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        RespectNullableAnnotations = true,
        Encoder = LedgerTextEncoder.Instance,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower) },
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { OrderProperties, RequireFields } },
    };

    /// <summary>Gets options that write events with the ledger's keys, for people.</summary>
    public static JsonSerializerOptions Indented { get; } = new(Options) { WriteIndented = true, NewLine = "\n" };

    // Reading, verifying and appending an entry each need the bytes of the same event, which is immutable.
    [ThreadStatic]
    private static (LedgerEvent? Event, ImmutableArray<byte> Body) last;

    // The sites of a simulation all read the same entries, one site after another.
    private static readonly Tuple<LedgerEvent, ImmutableArray<byte>>?[] Recent = new Tuple<LedgerEvent, ImmutableArray<byte>>?[256];

    /// <summary>Gets the canonical bytes of an event.</summary>
    public static ImmutableArray<byte> Encode(LedgerEvent e)
    {
        if (!ReferenceEquals(last.Event, e))
            last = (e, ImmutableCollectionsMarshal.AsImmutableArray(JsonSerializer.SerializeToUtf8Bytes(e, Options)));
        return last.Body;
    }

    /// <summary>Reads an event; accepts only its canonical bytes.</summary>
    /// <exception cref="LamellaException">
    /// The event is invalid, or of a newer version (<see cref="ErrorCodes.LedgerUnreadable"/>).
    /// </exception>
    public static LedgerEvent Decode(ReadOnlySpan<byte> body)
    {
        LedgerEvent e;
        try
        {
            e = JsonSerializer.Deserialize<LedgerEvent>(body, Options) ?? throw new JsonException("It is null.");
        }
        catch (Exception fault) when (fault is JsonException or NotSupportedException or ArgumentException or InvalidOperationException
            or FormatException or OverflowException)
        {
            throw Unreadable(fault.Message, fault);
        }

        if (EventValidator.GetError(e) is { } wrong)
            throw Unreadable($"its {wrong}.");
        return Encode(e).AsSpan().SequenceEqual(body) ? e : throw Unreadable("it is not in canonical form.");
    }

    /// <summary>Reads an event. A protocol that has the proposed hash must be readable too; the fold rejects any other.</summary>
    internal static LedgerEvent DecodeWithProtocol(ReadOnlySpan<byte> body)
    {
        var e = Decode(body);
        if (e is QuestionAsked asked && ProtocolEncoding.HashText(asked.Protocol) == asked.Study
            && StudyQuestion.Decode(asked.Protocol) is null)
            throw Unreadable($"this version cannot read question {Readable.Hash(asked.Study)}.");
        return e is StudyProposed proposed && ProtocolEncoding.HashText(proposed.Protocol) == proposed.Study
            && ProtocolEncoding.GetReadError(proposed.Protocol) is not null
                ? throw Unreadable($"this version cannot read the protocol of study {Readable.Hash(proposed.Study)}.") : e;
    }

    /// <summary>Reads the event of an entry as <see cref="DecodeWithProtocol"/> does.</summary>
    internal static LedgerEvent DecodeEntry(LedgerEntry entry)
    {
        ref var slot = ref Recent[entry.Index & (Recent.Length - 1)];
        var known = slot;
        if (known is null || !known.Item2.AsSpan().SequenceEqual(entry.Body.AsSpan()))
            slot = known = new(DecodeWithProtocol(entry.Body.AsSpan()), entry.Body);
        last = (known.Item1, known.Item2);
        return known.Item1;
    }

    private static LamellaException Unreadable(string reason, Exception? inner = null) => new(
        ErrorCodes.LedgerUnreadable, $"Unknown or invalid ledger event: {reason}",
        "If a newer version wrote the ledger, read it with that version.", inner);

    private static void OrderProperties(JsonTypeInfo type)
    {
        if (type.Kind != JsonTypeInfoKind.Object)
            return;
        var ordered = type.Properties.OrderBy(p => p.Name, StringComparer.Ordinal).ToList();
        type.Properties.Clear();
        foreach (var property in ordered)
            type.Properties.Add(property);
    }

    /// <summary>Requires every field, because a missing one would silently become null or 0.</summary>
    private static void RequireFields(JsonTypeInfo type)
    {
        if (type.Kind != JsonTypeInfoKind.Object)
            return;
        foreach (var property in type.Properties)
            property.IsRequired = property.PropertyType.IsValueType ? Nullable.GetUnderlyingType(property.PropertyType) is null
                : !property.IsSetNullable;
    }
}
