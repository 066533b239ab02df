namespace Lamella.Evidence;

/// <summary>Tells the reader of a model card how to prepare a new slide as those of the study were.</summary>
internal static class ExtractionSection
{
    public static XElement? Build(StudyProtocol protocol)
    {
        if (protocol.Inputs.Bags?.Extraction is not { } extraction)
            return null;
        var extract = $"./lamella slides extract SLIDES --contract FOLDER/{PassportFolder.Extraction} --out STORE";
        return Section(
            "slides",
            "How to prepare a new slide",
            El("p", $"Encoder: {extraction.Describe()}."),
            extraction.IsBuiltIn ? null : DescribeWeights(extraction),
            El("p", "The passport\u2019s folder has all settings of the extraction: ", El("code", extract)));
    }

    private static IEnumerable<XElement> DescribeWeights(StudyExtraction extraction)
    {
        yield return El("p", "The encoder\u2019s weights are not part of the passport. Their licence may also restrict this model.");
        if (extraction.Weights is { } weights)
            yield return El("ul", weights.Files.Select(file => El("li", $"{file.Name} (SHA-256): {file.Sha256}")));

        var command = El("code", string.Join(' ', ListWordsOfAddition(extraction)));
        yield return El("p", "Get them from their publisher or from the study, and add them: ", command);
        yield return El("p", $"That must give the encoder {extraction.EncoderSha256}.");
    }

    private static IEnumerable<string> ListWordsOfAddition(StudyExtraction extraction)
    {
        yield return $"./lamella encoder add WEIGHTS --license {ShellWord.Quote(extraction.Licence ?? "unknown")}";
        var weights = extraction.Weights;
        var like = weights is null ? EncoderCatalogue.Find(extraction.Encoder)?.Name : weights.Like;
        if (like is not null)
            yield return $"--like {ShellWord.Quote(like)}";
        if (weights?.InputSize is { } side)
            yield return $"--input-size {side}";
        if (weights?.Scaling is { } scaling)
            yield return $"--scaling {ShellWord.Quote(scaling)}";
    }
}
