using System.Runtime.InteropServices;

namespace Lamella.Coordinator;

/// <summary>Reads the values of an update or a model in slices.</summary>
internal sealed class VectorFile
{
    private readonly BlobSlices file;
    private readonly VectorFormat format;
    private readonly long start;

    /// <param name="file">The file; the caller disposes it.</param>
    /// <param name="what">Its name, for error messages.</param>
    /// <exception cref="LamellaException">The file has another format.</exception>
    public VectorFile(BlobSlices file, VectorFormat format, string what)
    {
        var header = SafetensorsBlob.ReadHeader(file, what);
        format.Require(header, what);
        (this.file, this.format, start) = (file, format, header.DataStart);
    }

    /// <param name="first">The place of the first value, counted over all vectors.</param>
    public void Read(Span<float> values, long first)
    {
        file.Read(MemoryMarshal.AsBytes(values)[..(values.Length * format.ValueBytes)], start + (first * format.ValueBytes));
        format.Widen(values);
    }
}
