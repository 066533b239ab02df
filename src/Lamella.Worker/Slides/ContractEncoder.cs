namespace Lamella.Worker;

/// <summary>Opens the encoder of a contract and checks it against the contract's reference features.</summary>
internal static class ContractEncoder
{
    /// <summary>How much TF32 may change the reference tile's features. Its trial has checked them in full precision before.</summary>
    private const double Tf32Tolerance = 0.01;

    /// <summary>Opens the encoder. The caller must dispose it.</summary>
    /// <param name="threads">Threads for an ONNX encoder; null: one for each core.</param>
    /// <param name="cardRuntime">Folder of the runtime for the card; null: the processor.</param>
    /// <param name="registry">The registry's folder; null for that of this machine.</param>
    /// <exception cref="LamellaException">The encoder is not registered, or computes other features than the contract states.</exception>
    public static ITileEncoder Open(ExtractionContract contract, int? threads, string? cardRuntime, string? registry = null)
    {
        var options = CreateOptions(contract, cardRuntime);
        try
        {
            return Open(contract, options with { Threads = threads ?? options.Threads }, registry);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.ReferenceDiffers && cardRuntime is not null)
        {
            // If the processor reproduces the reference, the card is at fault.
            Open(contract, threads, cardRuntime: null, registry).Dispose();
            throw new LamellaException(fault.Code, $"{fault.Fault} The processor returns the right ones, so the GPU is at fault.",
                "Update the GPU's driver, or use --device cpu.", fault);
        }
    }

    /// <summary>Opens the encoder on an NVIDIA card, with products in TF32.</summary>
    /// <inheritdoc cref="Open(ExtractionContract, int?, string?, string?)"/>
    internal static ITileEncoder OpenTf32(ExtractionContract contract, string cardRuntime, string? registry) =>
        Open(contract, CreateOptions(contract, cardRuntime) with { UsesTf32 = true }, registry);

    /// <summary>Checks that a new contract can be used, and gives it its reference features.</summary>
    /// <param name="registry">The registry's folder; null for that of this machine.</param>
    /// <exception cref="LamellaException">The encoder is not registered, or is unusable in the contract's precision.</exception>
    internal static ExtractionContract AddReference(ExtractionContract contract, string? registry)
    {
        // Features in 8 bits differ so much between processors that they could hide a wrong scaling. So those of float32 are stated.
        var stated = contract;
        if (contract.Precision != EncoderPrecision.Float32)
        {
            Open(contract, threads: null, cardRuntime: null, registry).Dispose();
            stated = contract with { Precision = EncoderPrecision.Float32 };
        }

        using var encoder = Open(stated, threads: null, cardRuntime: null, registry);
        return contract with { ReferenceFeatures = ReferenceCheck.Features(encoder) };
    }

    private static OnnxEncoderOptions CreateOptions(ExtractionContract contract, string? cardRuntime) => new()
    {
        MicronsPerPixel = contract.MicronsPerPixel,
        TileSize = contract.TileSize,
        Scaling = contract.Scaling,
        CardRuntime = cardRuntime,
        UsesEightBits = contract.Precision != EncoderPrecision.Float32,
    };

    private static ITileEncoder Open(ExtractionContract contract, OnnxEncoderOptions options, string? registry)
    {
        var registered = contract.Encoder == BuiltInEncoder.Id ? null : new EncoderRegistry(registry).Find(contract.Encoder);
        var check = registered is not null && options.UsesEightBits ? EncoderRegistry.RequireEightBits(registered) : null;
        check?.Require(contract.ReferenceFeatures.Count > 0 ? EightBitCheck.LostCosine : EightBitCheck.MinCosine);
        ITileEncoder encoder = registered is null
            ? new BuiltInEncoder(contract.TileSize, contract.MicronsPerPixel)
            : new OnnxEncoder(registered.File, options);
        try
        {
            var rounding = options.UsesTf32 ? Tf32Tolerance : check?.GetTolerance(contract.Precision) ?? 0;
            if (contract.ReferenceFeatures.Count > 0)
                ReferenceCheck.Require(encoder, contract.ReferenceFeatures, ReferenceCheck.DefaultTolerance + rounding);
            return encoder;
        }
        catch
        {
            encoder.Dispose();
            throw;
        }
    }
}
