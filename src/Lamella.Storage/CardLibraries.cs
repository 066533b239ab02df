namespace Lamella.Storage;

/// <summary>
/// Libraries for graphics cards, which Lamella does not include. An administrator puts them into a folder of <see cref="LamellaHome"/>.
/// </summary>
/// <param name="Name">What they are, for messages.</param>
/// <param name="Folder">Name of their folder.</param>
/// <param name="Library">Name of the file that shows that they are installed.</param>
/// <param name="GetInstallation">Gets how to install them into a folder, as the end of a remedy.</param>
internal sealed record CardLibraries(string Name, string Folder, string Library, Func<string, string> GetInstallation)
{
    /// <summary>Names the cards that NVIDIA's driver shows. A scheduler sets it to those that it has allotted.</summary>
    public const string VisibleVariable = "CUDA_VISIBLE_DEVICES";

    /// <summary>Gets the runtime of encoders on NVIDIA cards.</summary>
    internal static CardLibraries CudaEncoders { get; } = new("The runtime for NVIDIA GPUs", "cuda", "libonnxruntime.so",
        _ => ": ./lamella encoder gpu");

    /// <summary>Gets whether this machine has an NVIDIA card with its driver, which under WSL comes from Windows, and may use it.</summary>
    public static bool HasNvidiaCard => (File.Exists("/dev/nvidiactl") || File.Exists("/usr/lib/wsl/lib/libcuda.so.1"))
        && Environment.GetEnvironmentVariable(VisibleVariable) is not ("" or "-1" or "NoDevFiles");

    /// <summary>Gets the path of the folder; null if they are not installed.</summary>
    /// <param name="home">Path of <see cref="LamellaHome"/>.</param>
    public string? Find(string home) => File.Exists(Path.Combine(home, Folder, Library)) ? Path.Combine(home, Folder) : null;

    /// <summary>Gets the path of the folder.</summary>
    /// <param name="home">Path of <see cref="LamellaHome"/>.</param>
    /// <exception cref="LamellaException">They are not installed.</exception>
    public string Require(string home) => Find(home) ?? throw new LamellaException(ErrorCodes.EngineUnavailable,
        $"{Name} is not installed: '{Path.Combine(home, Folder)}' has no {Library}.",
        $"Use the processor (device cpu), or install it{GetInstallation(Path.Combine(home, Folder))}");
}
