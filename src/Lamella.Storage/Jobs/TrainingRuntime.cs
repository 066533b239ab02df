namespace Lamella.Storage;

/// <summary>Finds the tensor engine for NVIDIA cards.</summary>
internal static class TrainingRuntime
{
    /// <summary>Name of the library that the engine for processors does not have.</summary>
    public const string Library = "libtorch_cuda.so";

    private static readonly CardLibraries Cuda = new("The tensor engine for NVIDIA GPUs", "torch-cuda", Library,
        _ => " as docs/guides/administrator/gpu.md describes.");

    /// <summary>Gets the engine's folder if a device needs it; null for the processor.</summary>
    /// <param name="isElsewhere">Whether jobs run on other machines, whose cards this one does not know.</param>
    /// <exception cref="LamellaException">The card is asked for, but it or its engine is missing.</exception>
    public static string? Find(TrainingDevice device, bool isElsewhere = false) =>
        Find(device, LamellaHome.Folder(), isElsewhere || CardLibraries.HasNvidiaCard);

    internal static string? Find(TrainingDevice device, string home, bool hasCard) => device switch
    {
        TrainingDevice.Cpu => null,
        TrainingDevice.Auto => hasCard ? Cuda.Find(home) : null,
        _ => hasCard ? Cuda.Require(home) : throw new LamellaException(ErrorCodes.EngineUnavailable,
            "Models are to be trained on an NVIDIA GPU, but none is visible here.",
            "Check its driver: nvidia-smi. A service needs the settings in docs/guides/administrator/gpu.md. Or use the processor: "
                + "device cpu."),
    };
}
