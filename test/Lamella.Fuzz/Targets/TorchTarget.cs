namespace Lamella.Fuzz;

/// <summary>Tensors as PyTorch saves them: in an archive, or as plain pickles, which no checksum protects.</summary>
internal sealed class TorchTarget : IParser
{
    public IEnumerable<byte[]> CreateExamples(ScratchFile scratch) =>
        [TorchExamples.Archive(TorchExamples.Tensor(0, [2, 3], [3, 1])), TorchExamples.OldFormat(TorchExamples.Views)];

    public void Parse(byte[] file, ScratchFile scratch)
    {
        using var opened = TorchFile.Open(scratch.Write(file), (what, fault) => BagErrors.Corrupt("The file", what, fault));
        foreach (var tensor in opened.Tensors.Values)
            opened.Read(tensor, new float[tensor.Count]);
    }
}
