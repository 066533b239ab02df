using System.Buffers.Binary;

namespace Lamella.Testing;

/// <summary>Writes a DICOM slide of small tiles, for what real scanners write and no public file has.</summary>
internal sealed class DicomWriter
{
    private readonly List<byte> bytes = [];

    public string Syntax { get; init; } = "1.2.840.10008.1.2.1";

    public string ObjectClass { get; init; } = "1.2.840.10008.5.1.4.1.1.77.1.6";

    public string Colours { get; init; } = "RGB";

    public string ImageType { get; init; } = @"ORIGINAL\PRIMARY\VOLUME\NONE";

    public string CharacterSet { get; init; } = "";

    /// <summary>Gets the patient's id as it is stored, of even length.</summary>
    public byte[] PatientId { get; init; } = [.. "P-77"u8];

    public string Series { get; init; } = "1.2.3";

    /// <summary>Gets the numbers under which an archive files it; null: it has none.</summary>
    public (string Accession, string Study, string Instance)? Filing { get; init; }

    /// <summary>Gets what the file says of its glass slide and of the scan; null: nothing.</summary>
    public DicomGlass? Glass { get; init; }

    /// <summary>Gets the pixels by which all <see cref="Places"/> are moved, across and down.</summary>
    public int Shift { get; init; }

    public int Side { get; init; } = 16;

    public int Columns { get; init; } = 2;

    public int Rows { get; init; } = 1;

    public int FocalPlanes { get; init; } = 1;

    /// <summary>Gets the number of frames that the file claims; null: the true one.</summary>
    public int? ClaimedFrames { get; init; }

    /// <summary>Gets the place of each frame in tiles; null: all, row by row.</summary>
    public (int Column, int Row)[]? Places { get; init; }

    /// <summary>Gets how the file says that its tiles are ordered; null: as <see cref="Places"/> are.</summary>
    public string? Order { get; init; }

    /// <summary>Gets the number of the file's first frame in its level, and of the level's files; null: it has the whole level.</summary>
    public (int FirstFrame, int Parts)? Part { get; init; }

    /// <summary>Gets whether the first part lists where each frame begins, and frames are in two parts each.</summary>
    public bool HasTable { get; init; }

    /// <summary>Gets whether frames are in two parts each, also without a table.</summary>
    public bool IsSplit { get; init; }

    /// <summary>Gets the size of a pixel and the image's place on the glass, in millimetres; null: it states neither.</summary>
    public (double Pixel, double X)? Area { get; init; }

    /// <summary>Gets the objective's magnification, which it states with a colour profile; null: it has neither.</summary>
    public int? Objective { get; init; }

    /// <summary>Writes the file.</summary>
    /// <param name="frames">Plain pixels, or what <see cref="Syntax"/> says.</param>
    public void Write(string path, params byte[][] frames)
    {
        bytes.AddRange(new byte[128]);
        bytes.AddRange("DICM"u8);
        if (Filing is not null)
            Long(0x0002_0000, 8 + Syntax.Length + (Syntax.Length % 2));
        Text(0x0002_0010, "UI", Syntax);
        Text(0x0008_0005, "CS", CharacterSet);
        Text(0x0008_0008, "CS", ImageType);
        Text(0x0008_0016, "UI", ObjectClass);
        if (Filing is { } filing)
        {
            Text(0x0008_0018, "UI", filing.Instance);
            if (Glass is not null)
                Text(0x0008_002A, "DT", Glass.Scanned);
            Text(0x0008_0050, "SH", filing.Accession);
            Text(0x0008_0060, "CS", "SM");
        }

        Value(0x0010_0020, "LO", PatientId);
        if (Filing is { Study: var study })
            Text(0x0020_000D, "UI", study);
        Text(0x0020_000E, "UI", Series);
        if (Glass is not null)
            Text(0x0020_0052, "UI", Glass.FrameOfReference);
        if (Part is { } part)
        {
            Text(0x0020_9161, "UI", "1.2.4");
            Number(0x0020_9163, part.Parts);
            Long(0x0020_9228, part.FirstFrame);
        }

        Text(0x0020_9311, "CS", Order ?? (Places is null ? "TILED_FULL" : "TILED_SPARSE"));
        Number(0x0028_0002, 3);
        Text(0x0028_0004, "CS", Colours);
        Text(0x0028_0008, "IS", $"{ClaimedFrames ?? frames.Length}");
        Number(0x0028_0010, Side);
        Number(0x0028_0011, Side);
        Number(0x0028_0100, 8);
        if (Glass is not null)
            WriteSpecimen(Glass);
        Long(0x0048_0006, Side * Columns);
        Long(0x0048_0007, Side * Rows);
        if (Area is not null)
            Nest(0x0048_0008, () => Text(0x0040_072A, "DS", $"{Area.Value.X}"));
        if (Objective is not null)
            Nest(0x0048_0105, WriteOptics);
        Long(0x0048_0303, FocalPlanes);
        if (Area is { Pixel: var pixel })
            Nest(0x5200_9229, () => Nest(0x0028_9110, () => Text(0x0028_0030, "DS", $@"{pixel}\{pixel}")));
        if (Places is not null)
            WritePlaces();
        if (Syntax.StartsWith("1.2.840.10008.1.2.4.", StringComparison.Ordinal))
            WriteParts(frames);
        else
            Value(0x7FE0_0010, "OW", [.. frames.SelectMany(f => f)]);
        File.WriteAllBytes(path, bytes.ToArray());
    }

    /// <summary>Gets a tile of one colour.</summary>
    public static byte[] Plain(int side, byte red, byte green, byte blue) =>
        [.. Enumerable.Range(0, side * side).SelectMany(_ => new[] { red, green, blue })];

    /// <summary>Gets a tile of 16 x 16 px in JPEG 2000 without loss: red is 16 x, green 16 y, blue 200 - 8 x.</summary>
    public static byte[] Gradient() => Convert.FromBase64String(
        "/0//UQAvAAAAAAAQAAAAEAAAAAAAAAAAAAAAEAAAABAAAAAAAAAAAAADBwEBBwEBBwEB/1IADAAAAAEBAQQEAAH/XAAHQEBISFD/ZAAlAAFDcm"
        + "VhdGVkIGJ5IE9wZW5KUEVHIHZlcnNpb24gMi41LjD/kAAKAAAAAADJAAH/k8+0vBKDjlkG+I5XNOsuusYBClIyqcQYNoqz/SBMtWYaoU57nDqW"
        + "9rpn+CbTpvfQ+MpX34GIE82+T2oeB/9eZOMsILvvCgc7LzWqpGvO7TErjfr9ThnzNFt4m4RvWqAQ7JqYS8/zP9+BMCd1ZoqfHKW9uo86r1sz/J"
        + "dCkHT3om9RLmHe9kjLuFHDWHbsB/9/wDocD5AgNqGXPaY0X8D5AkHzhQA19ZfPPmKisD/B84SD5wo2oZnPPmKisD//2Q==");

    private void Nest(uint tag, params IEnumerable<Action> items)
    {
        Head(tag, "SQ", uint.MaxValue);
        foreach (var write in items)
        {
            Item(uint.MaxValue);
            write();
            Tag(0xE00D, 0);
        }

        Tag(0xE0DD, 0);
    }

    private void WriteOptics()
    {
        Value(0x0028_2000, "OB", new byte[128]);
        Text(0x0048_0112, "DS", $"{Objective}");
    }

    private void WriteSpecimen(DicomGlass glass)
    {
        Text(0x0040_0512, "LO", glass.Barcode);
        Nest(0x0040_0560, () =>
        {
            Nest(0x0008_2228, () => Nest(0x0008_2230, () => Text(0x0008_0100, "SH", glass.Modifier)));
            Nest(0x0040_0610,
                () => Nest(0x0040_0612, Content("17636008", glass.Collection)),
                () => Nest(0x0040_0612, () => Nest(0x0040_A168, () => Text(0x0008_0100, "SH", glass.Medium))),
                () => Nest(0x0040_0612, glass.Dyes.Select(dye => Content("424361007", dye))));
        });

        Action Content(string concept, string meaning) => () =>
        {
            Nest(0x0040_A043, () => Text(0x0008_0100, "SH", concept));
            Nest(0x0040_A168, () => Text(0x0008_0104, "LO", meaning));
        };
    }

    private void WritePlaces()
    {
        Head(0x5200_9230, "SQ", uint.MaxValue);
        foreach (var (column, row) in Places!)
        {
            Item(uint.MaxValue);
            Head(0x0048_021A, "SQ", 32);
            Item(24);
            Long(0x0048_021E, (column * Side) + Shift + 1);
            Long(0x0048_021F, (row * Side) + Shift + 1);
            Tag(0xE00D, 0);
        }

        Tag(0xE0DD, 0);
    }

    private void WriteParts(byte[][] frames)
    {
        Head(0x7FE0_0010, "OB", uint.MaxValue);
        Item(HasTable ? (uint)(4 * frames.Length) : 0);
        var at = 0;
        for (var i = 0; HasTable && i < frames.Length; i++)
        {
            Write4((uint)at);
            at += frames[i].Length + 16;
        }

        foreach (var frame in frames)
        {
            var half = frame.Length / 4 * 2;
            foreach (var part in HasTable || IsSplit ? new[] { frame[..half], frame[half..] } : [frame])
            {
                Item((uint)part.Length);
                bytes.AddRange(part);
            }
        }

        Tag(0xE0DD, 0);
    }

    private void Text(uint tag, string type, string text) =>
        Value(tag, type, Encoding.ASCII.GetBytes(text.Length % 2 == 0 ? text : text + (type == "UI" ? '\0' : ' ')));

    private void Number(uint tag, int value) => Value(tag, "US", [(byte)value, (byte)(value >> 8)]);

    private void Long(uint tag, int value) => Value(tag, "UL", BitConverter.GetBytes(value));

    private void Value(uint tag, string type, byte[] value)
    {
        Head(tag, type, (uint)value.Length);
        bytes.AddRange(value);
    }

    private void Head(uint tag, string type, uint length)
    {
        Write2(tag >> 16);
        Write2(tag & 0xFFFF);
        bytes.AddRange(Encoding.ASCII.GetBytes(type));
        if (type is not ("SQ" or "OB" or "OW"))
        {
            Write2(length);
            return;
        }

        Write2(0);
        Write4(length);
    }

    private void Item(uint length) => Tag(0xE000, length);

    private void Tag(uint element, uint length)
    {
        Write2(0xFFFE);
        Write2(element);
        Write4(length);
    }

    private void Write2(uint value) => bytes.AddRange([(byte)value, (byte)(value >> 8)]);

    private void Write4(uint value)
    {
        Span<byte> four = stackalloc byte[4];
        BinaryPrimitives.WriteUInt32LittleEndian(four, value);
        bytes.AddRange(four);
    }
}
