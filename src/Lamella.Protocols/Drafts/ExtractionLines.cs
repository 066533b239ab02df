using static Lamella.Protocols.YamlText;

namespace Lamella.Protocols;

/// <summary>Prints the key <c>extraction</c> of a question or draft: first what people read, then what programs check.</summary>
internal static class ExtractionLines
{
    public static IEnumerable<string> Write(StudyExtraction? extraction)
    {
        if (extraction is null)
            return [];
        return ["extraction:   # how every hospital extracts its slides; to change it, ask or draft again",
            .. Indent(WriteKeys(extraction))];
    }

    private static IEnumerable<string> WriteKeys(StudyExtraction extraction)
    {
        yield return $"encoder: {Of(extraction.Encoder)}";
        if (extraction.Licence is { } licence)
            yield return $"licence: {Of(licence)}";
        yield return $"precision: {extraction.Precision}";
        yield return $"maxTiles: {extraction.MaxTiles}";
        yield return $"sampling: {Of(extraction.Sampling)}";
        yield return $"seed: {extraction.Seed}";
        yield return $"tileSize: {extraction.TileSize}";
        yield return $"micronsPerPixel: {extraction.MicronsPerPixel}";
        yield return $"tissue: {extraction.Tissue}";
        yield return $"minimumTissue: {extraction.MinimumTissue}";
        if (extraction.LeaveOut is { } defects)
            yield return $"leaveOut: {ListOf(defects)}";
        yield return extraction.Outlines is { } read ? $"outlines: {ListOf(read)}" : "# Whole slides are read.";
        if (extraction.IgnoreOutlines is { } ignored)
            yield return $"ignoreOutlines: {ListOf(ignored)}";
        if (extraction.NormaliseTo is { } stain)
            yield return $"normaliseTo: {WriteStain(stain)}";
        yield return $"scaling: {extraction.Scaling}";
        yield return $"dimension: {extraction.Dimension}";
        yield return $"encoderSha256: \"{extraction.EncoderSha256}\"";
        if (extraction.Weights is { } weights)
        {
            yield return "weights:";
            foreach (var line in Indent(WriteWeights(weights)))
                yield return line;
        }

        if (extraction.ReferenceFeatures is { } features)
            yield return $"referenceFeatures: \"{features}\"";
    }

    private static string WriteStain(TargetStain stain) => MapOf(
        $"haematoxylin: [{string.Join(", ", stain.Haematoxylin)}]", $"eosin: [{string.Join(", ", stain.Eosin)}]",
        $"maxHaematoxylin: {stain.MaxHaematoxylin}", $"maxEosin: {stain.MaxEosin}");

    private static IEnumerable<string> WriteWeights(EncoderWeights weights)
    {
        if (weights.DownloadFrom is { } source)
            yield return $"downloadFrom: {Of(source)}";
        if (weights.Like is { } like)
            yield return $"like: {Of(like)}";
        if (weights.InputSize is { } side)
            yield return $"inputSize: {side}";
        if (weights.Scaling is { } scaling)
            yield return $"scaling: {scaling}";
        yield return "files:";
        foreach (var file in weights.Files)
            yield return "  - " + MapOf($"name: {Of(file.Name)}", $"bytes: {file.Bytes}", $"sha256: \"{file.Sha256}\"");
    }
}
