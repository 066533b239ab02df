namespace Lamella.Cli;

/// <summary>The option <c>--device</c> of commands that run an encoder.</summary>
internal static class DeviceOption
{
    public static Option<EncoderDevice> Create() => new("--device")
    {
        Description = "Where an ONNX encoder runs: cpu, cuda (an NVIDIA GPU), webgpu (a GPU of any maker), or auto: the NVIDIA GPU if "
            + "its runtime is installed. See docs/guides/administrator/gpu.md."
    };

    /// <summary>Gives a job its card, unless the contract's encoder would not run there. That is said.</summary>
    /// <param name="runtime">The card's runtime; null for the processor.</param>
    /// <param name="hasNvidiaCard">Whether the machine that encodes has one.</param>
    /// <exception cref="LamellaException">The contract is invalid.</exception>
    public static SlidesJob Apply(SlidesJob job, EncoderDevice device, string? runtime, Action<string> say, bool hasNvidiaCard)
    {
        if (runtime is null && !(hasNvidiaCard && device == EncoderDevice.Auto))
            return job;

        var contract = job.ContractFile is { } file ? ExtractionContract.Read(file).ToStudy(dimension: 0) : StudyExtraction.BuiltIn;
        if (runtime is null)
        {
            if (!contract.IsBuiltIn)
                say($"The GPU is not used, because its libraries are missing. To install them: {CommandName.Current} encoder gpu");
            return job;
        }

        if (contract.IsBuiltIn)
        {
            say("The GPU is not used: the built-in encoder runs on the processor.");
            return job;
        }

        if (!contract.CanUseGpu)
        {
            say("The GPU is not used: this contract's 8-bit arithmetic runs on the processor. For a GPU, the study needs a "
                + "contract in float32, which all its hospitals must then use.");
            return job;
        }

        return device == EncoderDevice.WebGpu ? job with { WebGpuRuntime = runtime } : job with { CudaRuntime = runtime };
    }
}
