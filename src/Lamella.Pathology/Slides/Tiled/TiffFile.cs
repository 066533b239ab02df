using System.Buffers.Binary;
using System.Collections.Frozen;

namespace Lamella.Pathology;

/// <summary>Reads the images that a TIFF file lists, classic or large, and their tags. It accepts what it does not know.</summary>
internal sealed class TiffFile : IDisposable
{
    /// <summary>The most images of a file whose tags are read together.</summary>
    public const int MaxImages = 256;

    /// <summary>Tags that <see cref="TiffImage"/> uses.</summary>
    private static readonly FrozenSet<int> Used =
        [254, 256, 257, 258, 259, 262, 270, 273, 277, 278, 279, 282, 283, 284, 296, 317, 322, 323, 324, 325, 330, 339, 347];

    /// <summary>Bounds what a broken file can make us read.</summary>
    private const int MaxEntries = 4096, MaxPages = 1 << 14, MaxBytes = 64 * 1024 * 1024;

    private const int Rational = 5;

    /// <summary>The tag of an ICC profile. Its value can have many megabytes, and is never read.</summary>
    private const int ProfileTag = 34675;

    private readonly FileStream file;
    private readonly bool isLittle, isLarge;
    private readonly Dictionary<long, TiffImage> images = [];

    /// <summary>Bytes that the values of all tags may still have: together no more than the file, even if all point to the same.</summary>
    private long left;

    private TiffFile(FileStream file, bool isLittle, bool isLarge) =>
        (this.file, this.isLittle, this.isLarge, left) = (file, isLittle, isLarge, Math.Min(file.Length, MaxBytes));

    /// <summary>Gets whether numbers begin with their lowest byte.</summary>
    public bool IsLittleEndian => isLittle;

    /// <summary>Opens a file and makes a slide of it, which then disposes the file; null if it is no TIFF or no such slide.</summary>
    public static ISlide? OpenSlide(string path, Func<TiffFile, ISlide?> create)
    {
        var file = Open(path);
        ISlide? slide = null;
        try
        {
            return slide = file is null ? null : create(file);
        }
        finally
        {
            if (slide is null)
                file?.Dispose();
        }
    }

    /// <summary>Opens a file; null if it is no TIFF.</summary>
    public static TiffFile? Open(string path)
    {
        var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, 1);
        var head = Read(file, 0, 4);
        var version = head.Length < 4 ? 0 : head[0] == 'I' ? head[2] : head[3];
        if (head is [(byte)'I', (byte)'I', ..] or [(byte)'M', (byte)'M', ..] && version is 42 or 43)
            return new TiffFile(file, head[0] == 'I', version == 43);
        file.Dispose();
        return null;
    }

    /// <summary>Gets the places of the file's images, which are its pages; smaller ones can be listed in each.</summary>
    public IEnumerable<long> Pages()
    {
        var (placeBytes, seen) = (isLarge ? 8 : 4, new HashSet<long>());
        for (var at = Number(Read(placeBytes, placeBytes)); at > 0 && seen.Count < MaxPages && seen.Add(at);)
        {
            yield return at;
            var (countBytes, entryBytes, count) = MeasureEntries(at);
            at = Number(Read(at + countBytes + ((long)count * entryBytes), placeBytes));
        }
    }

    /// <summary>Gets the first image; null if the file lists none.</summary>
    public TiffImage? FindFirstImage() => ImagesAt(Pages()).FirstOrDefault();

    /// <summary>Gets the image at a place. Not thread-safe.</summary>
    public TiffImage ImageAt(long place) => images.TryGetValue(place, out var image) ? image : images[place] = ReadImage(place);

    /// <summary>Gets the images at some places, such as <see cref="TiffImage.Smaller"/>.</summary>
    public IEnumerable<TiffImage> ImagesAt(IEnumerable<long> places) => places.Take(MaxImages).Select(ImageAt);

    /// <summary>Reads bytes; fewer at the end of the file.</summary>
    public byte[] Read(long at, long count) => Read(file, at, count);

    public void Dispose() => file.Dispose();

    private static byte[] Read(FileStream file, long at, long count)
    {
        if (at < 0 || at >= file.Length)
            return [];
        var bytes = new byte[Math.Min(Math.Min(count, MaxBytes), file.Length - at)];
        var read = RandomAccess.Read(file.SafeFileHandle, bytes, at);
        return read == bytes.Length ? bytes : bytes[..read];
    }

    private TiffImage ReadImage(long at)
    {
        var (countBytes, entryBytes, count) = MeasureEntries(at);
        var entries = Read(at + countBytes, (long)count * entryBytes);
        var (numbers, texts) = (new Dictionary<int, double[]>(), new Dictionary<int, byte[]>());
        var hasProfile = false;
        for (var entry = 0; entry < count && (entry + 1) * entryBytes <= entries.Length; entry++)
        {
            var field = entries.AsSpan(entry * entryBytes, entryBytes);
            hasProfile |= Number(field[..2]) == ProfileTag;
            if (!Used.Contains((int)Number(field[..2])))
                continue;
            var (type, length) = ((int)Number(field[2..4]), Number(field[4..(isLarge ? 12 : 8)]));
            var value = field[(isLarge ? 12 : 8)..];
            var bytes = length * SizeOf(type);
            var found = bytes <= value.Length ? value[..(int)Math.Max(0, bytes)].ToArray() : Read(Number(value), Math.Min(bytes, left));
            left -= found.Length;
            if (SizeOf(type) == 1)
                texts[(int)Number(field[..2])] = found;
            else
                numbers[(int)Number(field[..2])] = NumbersIn(type, found);
        }

        return new TiffImage(numbers, texts) { HasColourProfile = hasProfile };
    }

    private (int CountBytes, int EntryBytes, int Count) MeasureEntries(long at)
    {
        var (countBytes, entryBytes) = isLarge ? (8, 20) : (2, 12);
        return (countBytes, entryBytes, (int)Math.Clamp(Number(Read(at, countBytes)), 0, MaxEntries));
    }

    private double[] NumbersIn(int type, byte[] value)
    {
        var size = SizeOf(type);
        var numbers = new double[(value.Length + size - 1) / size];
        for (var i = 0; i < numbers.Length; i++)
        {
            // The end of the file may cut off the last number.
            var bytes = value.AsSpan(i * size, Math.Min(size, value.Length - (i * size)));
            numbers[i] = type == Rational && bytes.Length == 8 ? Number(bytes[..4]) / (double)Number(bytes[4..]) : Number(bytes);
        }

        return numbers;
    }

    private static int SizeOf(int type) => type switch
    {
        3 or 8 => 2,
        4 or 9 or 11 or 13 => 4,
        Rational or 10 or 12 or 16 or 17 or 18 => 8,
        _ => 1,
    };

    /// <summary>Reads a number in the file's byte order.</summary>
    private long Number(ReadOnlySpan<byte> bytes) => bytes.Length switch
    {
        1 => bytes[0],
        2 => isLittle ? BinaryPrimitives.ReadUInt16LittleEndian(bytes) : BinaryPrimitives.ReadUInt16BigEndian(bytes),
        4 => isLittle ? BinaryPrimitives.ReadUInt32LittleEndian(bytes) : BinaryPrimitives.ReadUInt32BigEndian(bytes),
        8 => isLittle ? BinaryPrimitives.ReadInt64LittleEndian(bytes) : BinaryPrimitives.ReadInt64BigEndian(bytes),
        _ => 0,
    };
}
