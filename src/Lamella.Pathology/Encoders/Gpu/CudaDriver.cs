using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>Starts NVIDIA's driver, which is the step that a sandbox can break, and asks it about its cards.</summary>
internal static class CudaDriver
{
    private const string Library = "libcuda.so.1";

    // Values of CUresult and CUdevice_attribute in the driver's API.
    private const int Success = 0;
    private const int CapabilityMajor = 75;
    private const int CapabilityMinor = 76;

    /// <summary>CU_CTX_SCHED_BLOCKING_SYNC.</summary>
    private const uint BlockingSync = 4;

    /// <summary>Gets why the driver does not start with a card; null if it does.</summary>
    public static string? FindFault()
    {
        try
        {
            return Initialise(0) switch
            {
                Success => null,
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

    /// <summary>Lists the cards of a driver that has started, as far as it describes them.</summary>
    public static IEnumerable<NvidiaCard> ListCards()
    {
        if (GetVersion(out var version) != Success || CountDevices(out var count) != Success)
            yield break;

        // The driver gives its version of CUDA as 1000 * major + 10 * minor.
        var cuda = new Version(version / 1000, version % 1000 / 10);
        for (var number = 0; number < count; number++)
        {
            if (GetDevice(out var device, number) != Success)
                continue;
            var capability = new Version(ReadAttribute(device, CapabilityMajor), ReadAttribute(device, CapabilityMinor));
            yield return new NvidiaCard(ReadName(device), capability, cuda);
        }
    }

    /// <summary>Gets the name of the GPU that encodes.</summary>
    public static string NameFirstCard() => FindFirst() is { } device ? ReadName(device) : "a GPU";

    /// <summary>Lets threads sleep while the GPU computes. By default they spin, and take cores from the readers.</summary>
    public static void SleepWhileWaiting()
    {
        // A failure only costs time, and the runtime reports a driver that does not work.
        if (FindFirst() is { } device)
            _ = SetFlags(device, BlockingSync);
    }

    private static int? FindFirst() => FindFault() is null && GetDevice(out var device, 0) == Success ? device : null;

    private static int ReadAttribute(int device, int attribute) => GetAttribute(out var value, attribute, device) == Success ? value : 0;

    private static string ReadName(int device)
    {
        var name = new byte[256];
        if (GetName(name, name.Length, device) != Success)
            return $"GPU {device}";
        return Encoding.ASCII.GetString(name).Split('\0')[0];
    }

    [DllImport(Library, EntryPoint = "cuDriverGetVersion")]
    private static extern int GetVersion(out int version);

    [DllImport(Library, EntryPoint = "cuDeviceGetCount")]
    private static extern int CountDevices(out int count);

    [DllImport(Library, EntryPoint = "cuDeviceGet")]
    private static extern int GetDevice(out int device, int number);

    [DllImport(Library, EntryPoint = "cuDeviceGetAttribute")]
    private static extern int GetAttribute(out int value, int attribute, int device);

    [DllImport(Library, EntryPoint = "cuDeviceGetName")]
    private static extern int GetName([Out] byte[] name, int length, int device);

    [DllImport(Library, EntryPoint = "cuDevicePrimaryCtxSetFlags_v2")]
    private static extern int SetFlags(int device, uint flags);

    [DllImport(Library, EntryPoint = "cuInit")]
    private static extern int Initialise(uint flags);
}
