namespace Lamella.Worker;

/// <summary>
/// Opens the encoder of a contract in the fastest arithmetic that keeps its features. Only made-up tiles decide that, so that no patient
/// changes how another's slide is encoded.
/// </summary>
internal static class ContractEncoder
{
    /// <summary>
    /// By how much half precision may change the reference tile's features, relative to their length. That is a cosine of 0.9988, where
    /// 8 bits need <see cref="EightBitCheck.MinCosine"/>.
    /// </summary>
    private const double HalfTolerance = 0.05;

    private static readonly Arithmetic[] HalfPrecisions = [Arithmetic.Float16, Arithmetic.BFloat16];

    /// <summary>Opens the encoder. The caller must dispose it.</summary>
    /// <param name="threads">Threads for an ONNX encoder; null: one for each core.</param>
    /// <param name="cudaRuntime">Folder of the runtime for the GPU; null: the processor.</param>
    /// <param name="registry">The registry's folder; null for that of this machine.</param>
    /// <param name="isEightBits">Whether the store is in 8 bits (<see cref="StoreArithmetic"/>).</param>
    /// <exception cref="LamellaException">The encoder is not registered, or computes other features than the contract states.</exception>
    public static ITileEncoder Open(ExtractionContract contract, int? threads, string? cudaRuntime, string? registry = null,
        bool isEightBits = false)
    {
        if (contract.Encoder == BuiltInEncoder.Id)
            return Require(new BuiltInEncoder(contract.TileSize, contract.MicronsPerPixel), contract.ReferenceFeatures, rounding: 0);

        var registered = new EncoderRegistry(registry).Find(contract.Encoder);
        var options = new OnnxEncoderOptions
        {
            MicronsPerPixel = contract.MicronsPerPixel,
            TileSize = contract.TileSize,
            Scaling = contract.Scaling,
            CudaRuntime = cudaRuntime,
        };
        options = options with { Threads = threads ?? options.Threads };
        if (contract.Precision == EncoderPrecision.Float32)
            return OpenFloat32(contract, registered, options);
        if (isEightBits)
            return OpenEightBits(contract, registered, options);

        var hasGraphForGpus = cudaRuntime is not null && !CudaRuntime.NeedsCudnn(registered);
        return (hasGraphForGpus ? TryHalfPrecisions(contract, registered, options) : null) ?? OpenFloat32(contract, registered, options);
    }

    /// <summary>Checks that a new contract can be used, and gives it its reference features.</summary>
    /// <param name="registry">The registry's folder; null for that of this machine.</param>
    /// <exception cref="LamellaException">The encoder is not registered, or was not added for the contract's precision.</exception>
    internal static ExtractionContract AddReference(ExtractionContract contract, string? registry)
    {
        if (contract.Precision != EncoderPrecision.Float32 && contract.Encoder != BuiltInEncoder.Id)
            EncoderRegistry.RequireEightBits(new EncoderRegistry(registry).Find(contract.Encoder));

        // Features in 8 bits differ so much between processors that they could hide a wrong scaling. So those of float32 are stated.
        using var encoder = Open(contract with { Precision = EncoderPrecision.Float32 }, threads: null, cudaRuntime: null, registry);
        return contract with { ReferenceFeatures = ReferenceCheck.Features(encoder) };
    }

    /// <summary>Opens the first half precision that gives the reference tile's features; null if none does.</summary>
    internal static OnnxEncoder? TryHalfPrecisions(ExtractionContract contract, RegisteredEncoder registered, OnnxEncoderOptions options)
    {
        var reference = contract.ReferenceFeatures;
        if (reference.Count == 0)
        {
            using var exact = new OnnxEncoder(registered.File, options);
            reference = ReferenceCheck.Features(exact);
        }

        foreach (var arithmetic in HalfPrecisions)
        {
            try
            {
                var encoder = new OnnxEncoder(registered.File, options with { Arithmetic = arithmetic });
                Require(encoder, reference, HalfTolerance + EightBitCheck.GetReferenceError(contract.Precision));
                if (!encoder.HasOverflowed)
                    return encoder;
                encoder.Dispose();
            }
            catch (LamellaException fault) when (fault.Code == ErrorCodes.ReferenceDiffers)
            {
                // The next arithmetic is safer.
            }
            catch (LamellaException fault) when (fault.Code == ErrorCodes.EngineUnavailable && arithmetic == Arithmetic.BFloat16)
            {
                // Older GPUs lack bfloat16.
            }
        }

        return null;
    }

    private static ITileEncoder OpenEightBits(ExtractionContract contract, RegisteredEncoder registered, OnnxEncoderOptions options)
    {
        var check = EncoderRegistry.RequireEightBits(registered);
        check.RequireFeatures();
        var encoder = new OnnxEncoder(registered.File, options with { Arithmetic = Arithmetic.EightBits, CudaRuntime = null });
        return Require(encoder, contract.ReferenceFeatures, check.GetTolerance(contract.Precision));
    }

    private static ITileEncoder OpenFloat32(ExtractionContract contract, RegisteredEncoder registered, OnnxEncoderOptions options)
    {
        try
        {
            var encoder = new OnnxEncoder(registered.File, options);
            return Require(encoder, contract.ReferenceFeatures, EightBitCheck.GetReferenceError(contract.Precision));
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.ReferenceDiffers && options.CudaRuntime is not null)
        {
            // If the processor reproduces the reference, the GPU is at fault.
            OpenFloat32(contract, registered, options with { CudaRuntime = null }).Dispose();
            throw new LamellaException(fault.Code, $"{fault.Fault} The processor returns the right ones, so the GPU is at fault.",
                "Update the GPU's driver, or use --device cpu.", fault);
        }
    }

    /// <summary>Returns an encoder if it gives the reference tile's features, and otherwise disposes it.</summary>
    /// <param name="reference">Empty to skip the check.</param>
    /// <param name="rounding">The relative difference that the arithmetic may add.</param>
    private static ITileEncoder Require(ITileEncoder encoder, IReadOnlyList<float> reference, double rounding)
    {
        try
        {
            if (reference.Count > 0)
                ReferenceCheck.Require(encoder, reference, ReferenceCheck.DefaultTolerance + rounding);
            return encoder;
        }
        catch
        {
            encoder.Dispose();
            throw;
        }
    }
}
