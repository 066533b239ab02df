namespace Lamella.Evidence;

/// <summary>Tells the reader of a model card how to prepare a new slide as those of the study were.</summary>
internal static class ExtractionSection
{
    public static XElement? Build(StudyProtocol protocol)
    {
        if (protocol.Inputs.Bags?.Extraction is not { } extraction)
            return null;
        var extract = $"./lamella slides extract SLIDES --table TABLE --contract FOLDER/{PassportFolder.Extraction} --out STORE";
        var predict = protocol.Inputs.Clinical.IsEmpty ? "./lamella predict FOLDER --bags STORE --out RESULT"
            : "./lamella predict FOLDER --map MAP --out RESULT";
        return Section(
            "slides",
            "How to prepare a new slide",
            El("p", $"Encoder: {extraction.Describe()}."),
            extraction.IsBuiltIn ? null : DescribeWeights(extraction),
            El("p", "FOLDER is this passport, and TABLE has the columns patient and slide. Extract the slides: ", El("code", extract)),
            El("p", "Then apply the model (docs/guides/researcher/evaluate.md): ", El("code", predict)));
    }

    private static IEnumerable<XElement> DescribeWeights(StudyExtraction extraction)
    {
        yield return El("p", "The encoder\u2019s weights are not part of the passport. Their licence may also restrict this model.");
        if (extraction.Weights is { } weights)
            yield return El("ul", weights.Files.Select(file => El("li", $"{file.Name} (SHA-256): {file.Sha256}")));

        var command = El("code", string.Join(' ', ListWordsOfAddition(extraction)));
        var source = extraction.Weights?.DownloadFrom ?? FindNamed(extraction)?.DownloadPage ?? "the study\u2019s researcher";
        yield return El("p", $"Get them from {source}, and add them: ", command);
        yield return El("p", $"That must give the encoder {extraction.EncoderSha256}.");
    }

    private static NamedEncoder? FindNamed(StudyExtraction extraction)
    {
        var name = extraction.Weights is { } weights ? weights.Like : extraction.Encoder;
        return name is null ? null : EncoderCatalogue.Find(name);
    }

    private static IEnumerable<string> ListWordsOfAddition(StudyExtraction extraction)
    {
        yield return $"./lamella encoder add WEIGHTS --license {ShellWord.Quote(extraction.Licence ?? "unknown")}";
        var weights = extraction.Weights;
        if (FindNamed(extraction) is { } named)
            yield return $"--like {named.Name}";
        if (weights?.InputSize is { } side)
            yield return $"--input-size {side}";
        if (weights?.Scaling is { } scaling)
            yield return $"--scaling {ShellWord.Quote(scaling)}";
    }
}
