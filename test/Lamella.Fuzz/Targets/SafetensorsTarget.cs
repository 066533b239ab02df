namespace Lamella.Fuzz;

/// <summary>Weights, as hospitals send them and as others publish them.</summary>
internal sealed class SafetensorsTarget : IParser
{
    private readonly ParameterManifest manifest =
        new([new ParameterSpec("out.weight", [2, 3], InitLaw.Uniform, 1), new ParameterSpec("out.bias", [2], InitLaw.Uniform, 1)]);

    public IEnumerable<byte[]> CreateExamples(ScratchFile scratch) =>
        [Encode(null), Encode(new Dictionary<string, string> { ["format"] = "pt" })];

    public void Parse(byte[] file, ScratchFile scratch)
    {
        // The reader of published weights accepts more, so it comes first.
        PublishedWeights.Read(new MemoryStream(file), manifest, "The file");
        Safetensors.Read(new MemoryStream(file), manifest, "The file");
    }

    private byte[] Encode(Dictionary<string, string>? metadata)
    {
        using var file = new MemoryStream();
        Safetensors.Write(file, manifest, manifest.InitialWeights(1), metadata);
        return file.ToArray();
    }
}
