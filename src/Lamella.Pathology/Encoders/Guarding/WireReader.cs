namespace Lamella.Pathology;

/// <summary>
/// Reads protobuf's wire format without copying. Methods return false instead of reading past the end. CodedInputStream would copy every
/// field, which doubles the memory for a large model.
/// </summary>
internal ref struct WireReader(ReadOnlySpan<byte> content)
{
    private readonly ReadOnlySpan<byte> content = content;
    private int position;

    public readonly bool AtEnd => position >= content.Length;

    /// <summary>Reads a varint of at most 64 bits.</summary>
    public bool TryVarint(out ulong value)
    {
        value = 0;
        for (var shift = 0; shift < 64 && position < content.Length; shift += 7)
        {
            var next = content[position++];
            // The tenth byte has room for one bit.
            if (shift == 63 && next > 1)
                return false;
            value |= (ulong)(next & 0x7F) << shift;
            if (next < 0x80)
                return true;
        }

        return false;
    }

    /// <summary>Reads the field's number and wire type.</summary>
    public bool TryTag(out int number, out WireType type)
    {
        (number, type) = (0, default);
        if (!TryVarint(out var tag) || tag > uint.MaxValue)
            return false;
        (number, type) = ((int)(tag >> 3), (WireType)(tag & 7));
        return number > 0;
    }

    /// <summary>Reads a length and that many bytes.</summary>
    public bool TryBytes(out ReadOnlySpan<byte> bytes)
    {
        bytes = default;
        if (!TryVarint(out var length) || length > (ulong)(content.Length - position))
            return false;
        bytes = content.Slice(position, (int)length);
        position += (int)length;
        return true;
    }

    /// <summary>Reads any field: its number, and its varint or bytes. Skips numbers of 64 fixed bits.</summary>
    public bool TryField(out int number, out ulong value, out ReadOnlySpan<byte> bytes)
    {
        value = 0;
        bytes = default;
        return TryTag(out number, out var type) && type switch
        {
            WireType.Varint => TryVarint(out value),
            WireType.Bytes => TryBytes(out bytes),
            WireType.Fixed32 => TryTake(4, out bytes),
            WireType.Fixed64 => TrySkip(8),
            _ => false,
        };
    }

    public bool TryTake(int count, out ReadOnlySpan<byte> bytes)
    {
        var isThere = TrySkip(count);
        bytes = isThere ? content.Slice(position - count, count) : default;
        return isThere;
    }

    public bool TrySkip(int count)
    {
        if (count > content.Length - position)
            return false;
        position += count;
        return true;
    }
}
