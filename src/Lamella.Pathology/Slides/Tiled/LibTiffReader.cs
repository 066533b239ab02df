using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>
/// Decodes the JPEG tiles of one image of a TIFF file with the libtiff that OpenSlide has loaded, and so with OpenSlide's JPEG decoder.
/// Not thread-safe.
/// </summary>
internal sealed unsafe class LibTiffReader : IDisposable
{
    private const uint JpegColourMode = 65538;
    private const int ConvertToRgb = 1;

    private readonly nint handle;
    private readonly bool isOpen;

    /// <summary>Counts what the library warns of. It keeps the address.</summary>
    private readonly int[] complaints = GC.AllocateArray<int>(1, pinned: true);

    /// <summary>Opens a file; if that fails, no tile is read.</summary>
    /// <param name="place">The image's place in the file.</param>
    public LibTiffReader(string path, long place)
    {
        var options = ((delegate* unmanaged<nint>)Find("TIFFOpenOptionsAlloc"))();
        foreach (var kind in new[] { "Warning", "Error" })
        {
            ((delegate* unmanaged<nint, delegate* unmanaged<nint, int*, nint, nint, nint, int>, nint, void>)
                Find($"TIFFOpenOptionsSet{kind}HandlerExtR"))(options, &Complain, Marshal.UnsafeAddrOfPinnedArrayElement(complaints, 0));
        }

        // The file is not mapped, because a share that goes away would end the process. The list of tiles is read on demand.
        fixed (byte* name = Encoding.UTF8.GetBytes(path + '\0'), mode = "rmO\0"u8)
            handle = ((delegate* unmanaged<byte*, byte*, nint, nint>)Find("TIFFOpenExt"))(name, mode, options);
        ((delegate* unmanaged<nint, void>)Find("TIFFOpenOptionsFree"))(options);
        isOpen = handle != 0 && ((delegate* unmanaged<nint, long, int>)Find("TIFFSetSubDirectory"))(handle, place) == 1;
        if (isOpen)
            ((delegate* unmanaged<nint, uint, int, int>)Find("TIFFSetField"))(handle, JpegColourMode, ConvertToRgb);
    }

    /// <summary>Gets whether libtiff 4.5 or newer is there. Other systems pass the arguments of <c>TIFFSetField</c> otherwise.</summary>
    public static bool IsAvailable { get; } = OperatingSystem.IsLinux() && Find("TIFFOpenExt") != 0;

    private static nint ReadTile { get; } = Find("TIFFReadEncodedTile");

    /// <summary>Decodes a tile; false if it is missing, has another size, or the library warns of anything.</summary>
    public bool TryRead(long tile, Span<byte> rgb)
    {
        complaints[0] = 0;
        fixed (byte* pixels = rgb)
        {
            return isOpen && ((delegate* unmanaged<nint, uint, byte*, nint, nint>)ReadTile)(handle, (uint)tile, pixels, rgb.Length)
                == rgb.Length && complaints[0] == 0;
        }
    }

    public void Dispose()
    {
        if (handle != 0)
            ((delegate* unmanaged<nint, void>)Find("TIFFClose"))(handle);
        GC.KeepAlive(complaints);
    }

    private static nint Find(string function) => OpenSlideLibrary.FindFunction(function);

    /// <returns>1, so that the library prints nothing.</returns>
    [UnmanagedCallersOnly]
    private static int Complain(nint file, int* count, nint module, nint format, nint arguments)
    {
        *count = 1;
        return 1;
    }
}
