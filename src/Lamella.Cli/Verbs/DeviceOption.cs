namespace Lamella.Cli;

/// <summary>The option <c>--device</c> of commands that run an encoder.</summary>
internal static class DeviceOption
{
    public static Option<EncoderDevice> Create() => new("--device")
    {
        Description = "Where an ONNX encoder runs: cpu, cuda (an NVIDIA GPU), or auto: the NVIDIA GPU if its runtime is installed. See "
            + "docs/guides/administrator/gpu.md."
    };

    /// <summary>Gives a job its card, unless the contract's encoder would not run there. That is said.</summary>
    /// <param name="runtime">The card's runtime; null for the processor.</param>
    /// <param name="hasNvidiaCard">Whether the machine that encodes has one.</param>
    /// <exception cref="LamellaException">The contract is invalid.</exception>
    public static SlidesJob Apply(SlidesJob job, EncoderDevice device, string? runtime, Action<string> say, bool hasNvidiaCard)
    {
        if (runtime is null && !(hasNvidiaCard && device == EncoderDevice.Auto))
            return job;

        var contract = job.ContractFile is { } file ? ExtractionContract.Read(file) : ExtractionContract.Usual;
        if (runtime is null && contract.Encoder == BuiltInEncoder.Id)
            return job;
        if (FindObstacle(job, contract, runtime) is not { } obstacle)
            return job with { CudaRuntime = runtime };

        say($"The GPU is not used: {obstacle}");
        return job;
    }

    private static string? FindObstacle(SlidesJob job, ExtractionContract contract, string? runtime)
    {
        var install = $"{CommandName.Current} encoder gpu";
        if (contract.Encoder == BuiltInEncoder.Id)
            return "the built-in encoder runs on the processor.";
        if (StoreArithmetic.IsEightBits(job.Store) is true)
            return "the store's bags are in 8 bits, which only processors compute. A new --out uses the GPU, and fits the same studies.";
        if (runtime is null)
            return $"its libraries are missing. To install them: {install}";

        var encoder = new EncoderRegistry(job.Encoders).FindByHash(contract.Encoder);
        if (encoder is not null && !CudaRuntime.HasCudnn(runtime) && CudaRuntime.NeedsCudnn(encoder))
            return $"this encoder needs cuDNN. To install it: {install}";
        return null;
    }
}
