namespace Lamella.Pathology;

/// <summary>An open bag that PyTorch saved, as in CLAM's <c>pt_files</c>: one tensor, without the positions of its tiles.</summary>
internal sealed class TorchBag : IOpenBag
{
    private readonly TorchFile file;
    private readonly StoredTensor tensor;
    private readonly ForeignContract stated;

    public TorchBag(TorchFile file, string path, BagReadOptions options)
    {
        this.file = file;
        tensor = file.Tensors.FirstOrDefault(named => named.Key is "" or "features" or "feats").Value
            ?? throw BagErrors.Unsupported(path, "contains neither a single tensor nor one named 'features' or 'feats'.");
        if (!tensor.Type.IsFloat)
            throw BagErrors.Unsupported(path, $"has features of type {tensor.Type.Name}; supported: floats.");
        var (count, dimension) = BagShape.Of(path, [.. tensor.Shape.Select(side => (ulong)side)]);
        stated = ForeignContract.ReadBeside(path, dimension);
        Header = stated.CreateHeader(path, count, dimension, options);
    }

    public BagHeader Header { get; }

    public FeatureContract ProposeContract() => stated.Propose();

    public void ReadFeatures(Span<float> into) => file.Read(tensor, into);

    public RowIndex? TryIndex() => file.IsPlain(tensor) ? RowIndexer.TryCreate(this, tensor.Type, file.Stream) : null;

    public FeatureBag ToBag(ReadOnlyMemory<float> features, FeatureContract contract) =>
        new(Header.PatientId, Header.Count, features, contract);
}
