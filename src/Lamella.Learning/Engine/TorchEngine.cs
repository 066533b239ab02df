using System.Runtime.InteropServices;
using TorchSharp;

namespace Lamella.Learning;

/// <summary>Loads libtorch once and sets its threads.</summary>
internal static unsafe class TorchEngine
{
    private static readonly Lazy<bool> Loaded = new(LoadOnce);

    private static LamellaException? cardFault;

    /// <summary>Gets the card that heads run on; null: the processor.</summary>
    internal static Device? Card { get; private set; }

    /// <summary>
    /// Makes all heads of this process run on the NVIDIA card. Must come before any other use of the engine, because a process loads one
    /// libtorch.
    /// </summary>
    /// <param name="runtime">Folder of the engine for cards (<see cref="TrainingRuntime"/>); null: the processor.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.EngineUnavailable"/>: the engine or the card does not work.</exception>
    public static void UseCard(string? runtime)
    {
        if (runtime is null || Card is not null)
            return;
        if (cardFault is not null)
            throw cardFault;
        if (Loaded.IsValueCreated)
            throw CardUnavailable(runtime, "this process already uses the one for processors");
        try
        {
            CudaLibraries.Load(runtime);
            Load();
            if (!torch.TryInitializeDeviceType(DeviceType.CUDA))
                throw cardFault = CardUnavailable(runtime, "it finds no GPU");
            // Rounding to ten bits would make models worse than those of the processor.
            backends.cudnn.allow_tf32 = false;
            Card = CUDA;
        }
        catch (Exception fault) when (fault is DllNotFoundException or BadImageFormatException)
        {
            throw CardUnavailable(runtime, fault.Message, fault);
        }
    }

    /// <summary>Loads libtorch if it is not yet loaded.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.EngineUnavailable"/>: it does not load on this machine.</exception>
    public static void Load() => _ = Loaded.Value;

    /// <summary>
    /// Loads libtorch and sets the threads of operations started from the calling thread (OpenMP and MKL keep that per thread).
    /// </summary>
    /// <param name="threads">At least 1.</param>
    public static void UseThreads(int threads)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(threads);
        Load();
        torch.set_num_threads(threads);
    }

    internal static LamellaException Unavailable(Exception cause) => new(
        ErrorCodes.EngineUnavailable,
        $"The tensor engine (libtorch) does not load on this machine: {LoaderFault.Describe(cause)}.",
        LoaderFault.Remedy,
        cause);

    private static LamellaException CardUnavailable(string runtime, string cause, Exception? inner = null) => new(
        ErrorCodes.EngineUnavailable, $"The tensor engine for NVIDIA GPUs in '{runtime}' does not work: {cause}.",
        "Compare its version with docs/guides/administrator/gpu.md, and check the driver: nvidia-smi. Or use the processor: "
            + "device cpu.", inner);

    private static bool LoadOnce()
    {
        try
        {
            KeepFreedMemory();
            LoadLibraries();
            torch.InitializeDeviceType(DeviceType.CPU);
            // Operations of one trainer never run in parallel; sites run on threads of their own.
            torch.set_num_interop_threads(1);
            return true;
        }
        catch (Exception e) when (e is TypeInitializationException or DllNotFoundException or BadImageFormatException
            or NotSupportedException
            or EntryPointNotFoundException or IOException)
        {
            throw Unavailable(e);
        }
    }

    /// <summary>
    /// Makes glibc keep the memory of large tensors for the next ones. By default it gives each back to the system, which takes a third of
    /// the time of large bags.
    /// </summary>
    private static void KeepFreedMemory()
    {
        if (OperatingSystem.IsLinux() && NativeLibrary.TryLoad("libc.so.6", out var library)
            && NativeLibrary.TryGetExport(library, "mallopt", out var set))
        {
            const int trimThreshold = -1, mapThreshold = -3;
            ((delegate* unmanaged<int, int, int>)set)(mapThreshold, int.MaxValue);
            ((delegate* unmanaged<int, int, int>)set)(trimThreshold, int.MaxValue);
        }
    }

    /// <summary>Loads the libraries ahead of TorchSharp, which hides the cause of a failure and copies libtorch to try again.</summary>
    private static void LoadLibraries()
    {
        var owner = typeof(torch).Assembly;

        // libtorch asks for Homebrew's OpenMP by its path. The copy in libtorch's package has that path as its install name.
        if (OperatingSystem.IsMacOS())
            NativeLibrary.TryLoad("omp", owner, searchPath: null, out _);
        NativeLibrary.Load("torch_cpu", owner, searchPath: null);
        NativeLibrary.Load("LibTorchSharp", owner, searchPath: null);
    }
}
