namespace Lamella.Fuzz;

/// <summary>The guard that reads an encoder before ONNX Runtime sees it.</summary>
internal sealed class OnnxTarget : IParser
{
    public IEnumerable<byte[]> CreateExamples(ScratchFile scratch) =>
        [OnnxExamples.ChannelMeans(), OnnxExamples.HalfChannelMeans(), OnnxExamples.Zeros(8, 2)];

    public void Parse(byte[] file, ScratchFile scratch) => OnnxGuard.Inspect(file, "encoder.onnx");
}
