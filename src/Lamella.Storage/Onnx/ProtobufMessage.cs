using System.Buffers.Binary;

namespace Lamella.Storage;

/// <summary>Writes a message in protobuf's wire format, field by field. Large contents are not copied.</summary>
internal sealed class ProtobufMessage
{
    private const int Varint = 0, LengthDelimited = 2, Fixed32 = 5;

    private readonly List<ReadOnlyMemory<byte>> parts = [];
    private long length;

    public ProtobufMessage Add(int field, long value) => AddVarint(field, Varint).AddVarint((ulong)value);

    public ProtobufMessage Add(int field, float value)
    {
        var bytes = new byte[sizeof(float)];
        BinaryPrimitives.WriteSingleLittleEndian(bytes, value);
        return AddVarint(field, Fixed32).Append(bytes);
    }

    public ProtobufMessage Add(int field, string text) => Add(field, Encoding.UTF8.GetBytes(text));

    public ProtobufMessage Add(int field, ReadOnlyMemory<byte> bytes) =>
        AddVarint(field, LengthDelimited).AddVarint((ulong)bytes.Length).Append(bytes);

    public ProtobufMessage Add(int field, ProtobufMessage message)
    {
        AddVarint(field, LengthDelimited).AddVarint((ulong)message.length);
        return Append(message);
    }

    /// <summary>Adds the fields of another message.</summary>
    public ProtobufMessage Append(ProtobufMessage fields)
    {
        parts.AddRange(fields.parts);
        length += fields.length;
        return this;
    }

    public void WriteTo(Stream stream)
    {
        foreach (var part in parts)
            stream.Write(part.Span);
    }

    public byte[] ToArray()
    {
        var bytes = new byte[length];
        WriteTo(new MemoryStream(bytes));
        return bytes;
    }

    private ProtobufMessage AddVarint(int field, int wireType) => AddVarint(((ulong)field << 3) | (uint)wireType);

    private ProtobufMessage AddVarint(ulong value)
    {
        var bytes = new List<byte>();
        for (; value > 127; value >>= 7)
            bytes.Add((byte)(value | 128));
        return Append(new ReadOnlyMemory<byte>([.. bytes, (byte)value]));
    }

    private ProtobufMessage Append(ReadOnlyMemory<byte> bytes)
    {
        parts.Add(bytes);
        length += bytes.Length;
        return this;
    }
}
