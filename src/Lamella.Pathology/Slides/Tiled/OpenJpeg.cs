using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>Decodes JPEG 2000 with libopenjp2, which OpenSlide needs, too, and so is there.</summary>
internal static unsafe class OpenJpeg
{
    private const int CodeStream = 0, ParameterBytes = 1 << 14, StreamBytes = 1 << 16;

    /// <summary>Maximum number of colours: three and opacity. Each takes as much memory.</summary>
    private const int MaxColours = 4;

    private static readonly string[] Names = OperatingSystem.IsWindows() ? ["libopenjp2-7.dll", "libopenjp2.dll", "openjp2.dll"]
        : OperatingSystem.IsMacOS() ? ["libopenjp2.7.dylib"] : ["libopenjp2.so.7"];

    private static readonly Lazy<InstalledLibrary> Library = new(() =>
    {
        // An offline bundle loads it together with OpenSlide.
        _ = OpenSlideLibrary.Version;
        return InstalledLibrary.Load(Names);
    });

    /// <summary>Decodes an image to 8 bits for each colour.</summary>
    /// <param name="width">Maximum width. A larger image is not decoded.</param>
    /// <param name="height">Maximum height.</param>
    /// <param name="bits">Bits that its values use, 8 to 16; null: it must have 8.</param>
    /// <exception cref="SlideException">The library is missing, or the image damaged.</exception>
    public static RgbImage Decode(ReadOnlySpan<byte> image, int width, int height, int? bits = null)
    {
        image = Jpeg2000Header.Unwrap(image);
        if (Library.Value.Handle == 0)
            throw new SlideException(ErrorCodes.SlideLibraryMissing, FindingCodes.FormatUnsupported,
                $"JPEG 2000 needs the library OpenJPEG, which {Library.Value.Failure}", SystemPackage.OpenJpeg.Advice);
        var parameters = stackalloc byte[ParameterBytes];
        ((delegate* unmanaged<byte*, void>)Function("opj_set_default_decoder_parameters"))(parameters);
        var codec = ((delegate* unmanaged<int, nint>)Function("opj_create_decompress"))(CodeStream);
        var stream = ((delegate* unmanaged<nuint, int, nint>)Function("opj_stream_create"))(StreamBytes, 1);
        nint decoded = 0;
        try
        {
            fixed (byte* data = image)
            {
                var source = new Source(data, image.Length);
                ((delegate* unmanaged<nint, Source*, nint, void>)Function("opj_stream_set_user_data"))(stream, &source, 0);
                ((delegate* unmanaged<nint, ulong, void>)Function("opj_stream_set_user_data_length"))(stream, (ulong)image.Length);
                ((delegate* unmanaged<nint, delegate* unmanaged<byte*, nuint, Source*, nuint>, void>)Function(
                    "opj_stream_set_read_function"))(stream, &Read);
                ((delegate* unmanaged<nint, delegate* unmanaged<long, Source*, long>, void>)Function(
                    "opj_stream_set_skip_function"))(stream, &Skip);
                ((delegate* unmanaged<nint, delegate* unmanaged<long, Source*, int>, void>)Function(
                    "opj_stream_set_seek_function"))(stream, &Seek);
                if (((delegate* unmanaged<nint, byte*, int>)Function("opj_setup_decoder"))(codec, parameters) == 0
                    || ((delegate* unmanaged<nint, nint, nint*, int>)Function("opj_read_header"))(stream, codec, &decoded) == 0)
                    throw Undecodable();
                var claimed = (Picture*)decoded;
                if (claimed->Right - (long)claimed->Left > width || claimed->Bottom - (long)claimed->Top > height
                    || claimed->Count > MaxColours)
                    throw SlideException.TileTooLarge();
                if (((delegate* unmanaged<nint, nint, nint, int>)Function("opj_decode"))(codec, stream, decoded) == 0)
                    throw Undecodable();
            }

            return ToRgb((Picture*)decoded, bits);
        }
        finally
        {
            if (decoded != 0)
                ((delegate* unmanaged<nint, void>)Function("opj_image_destroy"))(decoded);
            ((delegate* unmanaged<nint, void>)Function("opj_stream_destroy"))(stream);
            ((delegate* unmanaged<nint, void>)Function("opj_destroy_codec"))(codec);
        }
    }

    private static SlideException Undecodable() => SlideException.Damaged("a tile cannot be decoded");

    private static RgbImage ToRgb(Picture* picture, int? bits)
    {
        var first = picture->Planes;
        var (width, height) = ((int)first->Width, (int)first->Height);
        var rgb = new byte[checked(width * height * 3)];
        for (var colour = 0; colour < 3; colour++)
        {
            var plane = picture->Planes + (picture->Count < 3 ? 0 : colour);
            if ((bits is null && plane->Precision != 8) || plane->Values is null || plane->Width == 0)
                throw SlideException.Unsupported("Its tiles do not have 8 bits for each colour.", "Export the slide with 8 bits.");
            for (var y = 0; y < height; y++)
            {
                // Colours can be stored coarser than brightness.
                var row = plane->Values + ((long)Math.Min(y * plane->Height / height, plane->Height - 1) * plane->Width);
                for (var x = 0; x < width; x++)
                    rgb[(((y * width) + x) * 3) + colour] = (byte)Math.Clamp(row[x * plane->Width / width] >> ((bits ?? 8) - 8), 0, 255);
            }
        }

        return new RgbImage(width, height, rgb);
    }

    private static nint Function(string name) => NativeLibrary.GetExport(Library.Value.Handle, name);

    [UnmanagedCallersOnly]
    private static nuint Read(byte* buffer, nuint count, Source* source)
    {
        var left = source->Length - source->Position;
        if (left <= 0)
            return nuint.MaxValue;
        var taken = Math.Min((long)count, left);
        Buffer.MemoryCopy(source->Data + source->Position, buffer, taken, taken);
        source->Position += taken;
        return (nuint)taken;
    }

    [UnmanagedCallersOnly]
    private static long Skip(long count, Source* source)
    {
        source->Position = Math.Clamp(source->Position + count, 0, source->Length);
        return count;
    }

    [UnmanagedCallersOnly]
    private static int Seek(long position, Source* source)
    {
        source->Position = Math.Clamp(position, 0, source->Length);
        return 1;
    }

    /// <summary>The bytes that the library reads.</summary>
    private struct Source(byte* data, long length)
    {
        public readonly byte* Data = data;
        public readonly long Length = length;
        public long Position;
    }

    /// <summary>The library's image (<c>opj_image_t</c>).</summary>
    [StructLayout(LayoutKind.Explicit)]
    private readonly struct Picture
    {
        [FieldOffset(0)]
        public readonly uint Left;

        [FieldOffset(4)]
        public readonly uint Top;

        [FieldOffset(8)]
        public readonly uint Right;

        [FieldOffset(12)]
        public readonly uint Bottom;

        [FieldOffset(16)]
        public readonly uint Count;

        [FieldOffset(24)]
        public readonly Plane* Planes;
    }

    /// <summary>A colour of the library's image (<c>opj_image_comp_t</c>).</summary>
    [StructLayout(LayoutKind.Explicit, Size = 64)]
    private readonly struct Plane
    {
        [FieldOffset(8)]
        public readonly uint Width;

        [FieldOffset(12)]
        public readonly uint Height;

        [FieldOffset(24)]
        public readonly uint Precision;

        [FieldOffset(48)]
        public readonly int* Values;
    }
}
