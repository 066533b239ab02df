namespace Lamella.Worker;

/// <summary>Opens the encoder of a contract and checks it against the contract's reference features.</summary>
public static class ContractEncoder
{
    /// <summary>Opens the encoder. The caller must dispose it.</summary>
    /// <param name="threads">Threads for an ONNX encoder; null: one for each core.</param>
    /// <param name="cardRuntime">Folder of the runtime for the card; null: the processor.</param>
    /// <param name="registry">The registry's folder; null for that of this machine.</param>
    /// <exception cref="LamellaException">The encoder is not registered, or computes other features than the contract states.</exception>
    public static ITileEncoder Open(ExtractionContract contract, int? threads, string? cardRuntime, string? registry = null)
    {
        var options = new OnnxEncoderOptions
        {
            MicronsPerPixel = contract.MicronsPerPixel,
            TileSize = contract.TileSize,
            Scaling = contract.Scaling,
            CardRuntime = cardRuntime,
        };
        var encoders = new EncoderRegistry(registry);
        var (file, int8) = contract.Encoder == BuiltInEncoder.Id ? ("", null)
            : contract.Precision == EncoderPrecision.Int8 ? encoders.FindInt8(contract.Encoder)
            : (encoders.Find(contract.Encoder).File, (Int8Variant?)null);
        int8?.Require(contract.ReferenceFeatures.Count > 0 ? Int8Variant.LostCosine : Int8Variant.MinCosine);
        ITileEncoder encoder = contract.Encoder == BuiltInEncoder.Id
            ? new BuiltInEncoder(contract.TileSize, contract.MicronsPerPixel)
            : new OnnxEncoder(file, options with { Threads = threads ?? options.Threads });
        try
        {
            if (contract.ReferenceFeatures.Count > 0)
                ReferenceCheck.Require(encoder, contract.ReferenceFeatures, ReferenceCheck.DefaultTolerance + (int8?.Tolerance ?? 0));
            return encoder;
        }
        catch
        {
            encoder.Dispose();
            throw;
        }
    }
}
