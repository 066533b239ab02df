using System.Buffers.Binary;

namespace Lamella.Pathology;

/// <summary>
/// Reads data elements in little-endian order (PS3.5), those of <see cref="DicomTag"/> only. A file can end anywhere and state any length.
/// Nothing is read beyond the end of the item around it, so the time grows with the size of the file only.
/// </summary>
internal sealed class DicomParser(Stream file)
{
    /// <summary>Elements nest this deep at most; files that go deeper are invalid.</summary>
    private const int MaxDepth = 32;

    /// <summary>Bytes of the longest value that is read: the places of 4 million frames.</summary>
    private const int MaxValue = 32 * 1024 * 1024;

    /// <summary>Maximum number of elements, also in lists: about 20 for each of 800,000 frames.</summary>
    private const int MaxElements = 1 << 24;

    /// <summary>Maximum number of items that are kept in memory: two for each frame.</summary>
    private const int MaxItems = 1 << 21;

    private const uint Undefined = uint.MaxValue;
    private const ushort MetaGroup = 2;

    /// <summary>Types whose length takes 4 bytes after 2 unused ones.</summary>
    private static readonly HashSet<string> LongTypes = ["OB", "OD", "OF", "OL", "OV", "OW", "SQ", "SV", "UC", "UN", "UR", "UT", "UV"];

    private bool hasTypes = true;
    private int count, itemCount;

    /// <summary>Reads elements of the file itself, up to one that is not read.</summary>
    /// <exception cref="InvalidDataException">The file is not valid.</exception>
    /// <exception cref="EndOfStreamException">The file is truncated.</exception>
    public void Read(DicomDataSet into, DicomTag until) => ReadElements(into, file.Length, 0, until);

    /// <summary>Reads an element's tag and length. Items have no type.</summary>
    public (DicomTag Tag, string Type, uint Length) ReadHead()
    {
        Span<byte> head = stackalloc byte[8];
        file.ReadExactly(head);
        var group = BinaryPrimitives.ReadUInt16LittleEndian(head);
        var tag = (DicomTag)(((uint)group << 16) | BinaryPrimitives.ReadUInt16LittleEndian(head[2..]));
        if (group == (uint)DicomTag.Item >> 16 || !(hasTypes || group == MetaGroup))
            return (tag, "", BinaryPrimitives.ReadUInt32LittleEndian(head[4..]));
        var type = Encoding.ASCII.GetString(head[4..6]);
        if (!LongTypes.Contains(type))
            return (tag, type, BinaryPrimitives.ReadUInt16LittleEndian(head[6..]));
        file.ReadExactly(head[..4]);
        return (tag, type, BinaryPrimitives.ReadUInt32LittleEndian(head));
    }

    private void ReadElements(DicomDataSet into, long end, int depth, DicomTag until)
    {
        if (depth > MaxDepth)
            throw new InvalidDataException("its elements nest too deep");
        while (file.Position < end)
        {
            var start = file.Position;
            var (tag, type, length) = ReadHead();
            if (tag >= until && depth == 0)
            {
                file.Position = start;
                return;
            }

            if (tag == DicomTag.EndOfItem)
                return;
            var (isKnown, next) = (Enum.IsDefined(tag), EndOf(length, end));
            if (tag is DicomTag.Specimens or DicomTag.Optics && length != Undefined)
                ReadOptionalItems(into, tag, type, next, depth);
            else if (length == Undefined || (isKnown && type == "SQ") || (type.Length == 0 && IsList(tag)))
                ReadItems(into, tag, type, next, isKnown, depth);
            else if (tag == DicomTag.ColourProfile)
                NoteAndSkip(into, tag, next);
            else if (isKnown && length <= MaxValue)
                into.Add(tag, ReadValue((int)length));
            else
                file.Position = next;
            if (tag == DicomTag.TransferSyntax)
                hasTypes = into.Text(tag) != DicomSyntax.WithoutTypes;
        }
    }

    private static bool IsList(DicomTag tag) => tag is DicomTag.AllFrames or DicomTag.EachFrame or DicomTag.PixelMeasures or DicomTag.Place
        or DicomTag.Origin or DicomTag.PreparationSteps or DicomTag.StepContent or DicomTag.ConceptName or DicomTag.ConceptValue
        or DicomTag.Structure or DicomTag.StructureModifier;

    /// <summary>Notes that an element is there, and skips its value, which can have many megabytes.</summary>
    private void NoteAndSkip(DicomDataSet into, DicomTag tag, long end)
    {
        if (end > file.Position)
            into.Add(tag, Array.Empty<byte>());
        file.Position = end;
    }

    /// <summary>Reads a list that the pixels do not depend on, and skips it if it is invalid.</summary>
    private void ReadOptionalItems(DicomDataSet into, DicomTag tag, string type, long end, int depth)
    {
        var outer = hasTypes;
        try
        {
            ReadItems(into, tag, type, end, isKnown: true, depth);
        }
        catch (InvalidDataException) when (depth == 0 && itemCount <= MaxItems)
        {
            hasTypes = outer;
        }

        file.Position = end;
    }

    private void ReadItems(DicomDataSet into, DicomTag tag, string type, long end, bool isKnown, int depth)
    {
        // An unknown element of undefined length is written without types, whatever the file has.
        var outer = hasTypes;
        hasTypes &= type != "UN";
        var items = new List<DicomDataSet>();
        while (file.Position < end)
        {
            var (inner, _, size) = ReadHead();
            if (inner == DicomTag.EndOfItems)
                break;
            if (inner != DicomTag.Item)
                throw new InvalidDataException("a list of its elements is broken");
            var (item, next) = (new DicomDataSet(), EndOf(size, end));
            ReadElements(item, next, depth + 1, default);
            if (size != Undefined)
                file.Position = next;
            if (isKnown && ++itemCount > MaxItems)
                throw new InvalidDataException("its lists are too long");
            if (isKnown)
                items.Add(item);
        }

        hasTypes = outer;
        if (isKnown)
            into.Add(tag, items);
    }

    /// <summary>Gets where the element or item ends whose head was read last: never after the one around it.</summary>
    private long EndOf(uint length, long end)
    {
        if (++count > MaxElements)
            throw new InvalidDataException("it has too many elements");
        if (length == Undefined && file.Position <= end)
            return end;
        if (length <= end - file.Position)
            return file.Position + length;
        if (end == file.Length)
            throw new EndOfStreamException();
        throw new InvalidDataException("an element is longer than the list around it");
    }

    private byte[] ReadValue(int length)
    {
        var value = new byte[length];
        file.ReadExactly(value);
        return value;
    }
}
