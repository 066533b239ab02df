using System.Runtime.InteropServices;
using System.Text.Json.Nodes;

namespace Lamella.Federation;

/// <summary>Converts between a <see cref="StudyExtraction"/> and the JSON of a contract's file.</summary>
internal static class ContractText
{
    public const string Format = "lamella-extraction-1";

    private const string Reference = "referenceFeatures";

    /// <summary>The keys of an extraction that a contract's file lacks.</summary>
    private static readonly string[] StudyKeys = ["licence", "encoderSha256", "dimension", "weights"];

    /// <summary>Writes the contract's file of a valid extraction.</summary>
    public static string Write(StudyExtraction extraction)
    {
        var contract = JsonNode.Parse(ProtocolEncoding.EncodeText(extraction))!.AsObject();
        foreach (var key in StudyKeys)
            contract.Remove(key);
        contract["format"] = Format;
        contract["encoder"] = extraction.EncoderSha256;
        contract[Reference] = JsonSerializer.SerializeToNode(ReadFeatures(extraction.ReferenceFeatures ?? ""));
        return contract.ToJsonString();
    }

    /// <summary>Reads a contract's file. It names no encoder, so any but the built-in one is called by its hash.</summary>
    /// <param name="dimension">The encoder's number of features.</param>
    /// <exception cref="JsonException">The text is no contract.</exception>
    public static StudyExtraction Read(string text, int dimension)
    {
        var contract = JsonNode.Parse(text) as JsonObject ?? throw new JsonException("A contract is a JSON object.");
        var encoder = contract["encoder"].Deserialize<string>() ?? StudyExtraction.BuiltInId;
        var features = contract[Reference].Deserialize<float[]>() ?? [];
        contract["encoder"] = Readable.Hash(encoder);
        contract["encoderSha256"] = encoder;
        contract["dimension"] = dimension;
        contract[Reference] = features.Length == 0 ? null : Convert.ToBase64String(MemoryMarshal.AsBytes(features.AsSpan()));
        var read = ProtocolEncoding.Decode<StudyExtraction>(contract);
        if (!read.IsBuiltIn)
            return read;

        // The built-in encoder has its version in its id, and runs on no other runtime or device, so it needs no reference.
        return read with { Encoder = StudyExtraction.BuiltInName, Licence = StudyExtraction.BuiltIn.Licence, ReferenceFeatures = null };
    }

    /// <summary>Reads <see cref="StudyExtraction.ReferenceFeatures"/>.</summary>
    /// <exception cref="FormatException">The text is not base64.</exception>
    public static float[] ReadFeatures(string base64) => [.. MemoryMarshal.Cast<byte, float>(Convert.FromBase64String(base64).AsSpan())];
}
