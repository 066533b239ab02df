namespace Lamella.Pathology;

/// <summary>Finds the cause in an error of the runtime for NVIDIA cards, which begins with places in its source code.</summary>
internal static class CudaFault
{
    private const string Driver = "Install NVIDIA's driver 580 or newer, and check it with nvidia-smi.";
    private const string Libraries = "Install the libraries again: ./lamella encoder gpu";
    private const string Processor = "Or use the processor: --device cpu. For a command without that option, set CUDA_VISIBLE_DEVICES=-1.";

    /// <summary>The usual causes, each with words of the runtime's message. The first that fits counts.</summary>
    private static readonly (string Words, string Cause, string Remedy)[] Causes =
    [
        ("no CUDA-capable device", "there is no device", "Check with nvidia-smi that this computer has a GPU, and that you may use it."),
        ("libcuda.so", "there is no device, or NVIDIA's driver is missing", Driver),
        ("driver version is insufficient", "there is no device, or NVIDIA's driver is missing or too old", Driver),
        ("out of memory", "the GPU's memory is full", "See with nvidia-smi which other programs use it."),
        ("failed to allocate", "the GPU's memory is full", "See with nvidia-smi which other programs use it."),
        ("ALLOC_FAILED", "the GPU's memory is full", "See with nvidia-smi which other programs use it."),
        ("no kernel image", "the runtime has no code for this kind of GPU", NvidiaCard.Supported),
        ("unknown error", "NVIDIA's module nvidia_uvm is probably not loaded", "Load it: sudo nvidia-modprobe -u -c=0"),
        ("cudnn", "cuDNN is missing, or does not fit", Libraries),
        ("cannot open shared object", "a library of CUDA is missing", Libraries),
        ("file too short", "a library is damaged", Libraries),
        ("invalid ELF", "a library is damaged", Libraries),
    ];

    public static LamellaException ExplainVersion(string folder, string found) => Create(
        $"The runtime for NVIDIA GPUs in '{folder}' has the version {found}, and Lamella needs {CudaRuntime.Version}.", Libraries, null);

    /// <param name="folder">The runtime's folder.</param>
    /// <param name="message">What the runtime has said.</param>
    public static LamellaException Explain(string folder, string message, Exception? inner)
    {
        var said = PrintableText.OfEnd(message).TrimEnd('.');
        foreach (var (words, cause, remedy) in Causes)
        {
            if (message.Contains(words, StringComparison.OrdinalIgnoreCase))
                return Create($"The encoder cannot use the GPU: {cause}. The runtime in '{folder}' says: {said}.", remedy, inner);
        }

        return Create($"The runtime for NVIDIA GPUs in '{folder}' does not work: {said}.",
            $"Check the driver with nvidia-smi. {Libraries}", inner);
    }

    private static LamellaException Create(string fault, string remedy, Exception? inner) =>
        new(ErrorCodes.EngineUnavailable, fault, $"{remedy}\n{Processor}", inner);
}
