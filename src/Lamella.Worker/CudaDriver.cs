using System.Runtime.InteropServices;

namespace Lamella.Worker;

/// <summary>Starts NVIDIA's driver, which is the step that a sandbox can break.</summary>
internal static class CudaDriver
{
    private const string Library = "libcuda.so.1";

    /// <summary>Gets why the driver does not start with a card; null if it does.</summary>
    public static string? FindFault()
    {
        try
        {
            return Initialise(0) switch
            {
                0 => null,
                100 => "the driver finds no GPU (CUDA error 100)",
                304 => "the sandbox denies a system call of the driver (CUDA error 304)",
                var code => $"the driver reports CUDA error {code}",
            };
        }
        catch (DllNotFoundException)
        {
            return $"the driver's library {Library} is missing";
        }
    }

    [DllImport(Library, EntryPoint = "cuInit")]
    private static extern int Initialise(uint flags);
}
