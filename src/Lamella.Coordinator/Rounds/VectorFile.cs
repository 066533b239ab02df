using System.Runtime.InteropServices;

namespace Lamella.Coordinator;

/// <summary>Reads the values of a model, or of a vector of the server's state, in slices.</summary>
internal sealed class VectorFile
{
    private readonly BlobSlices file;
    private readonly long start;

    /// <param name="file">The file; the caller disposes it.</param>
    /// <param name="what">Its name, for error messages.</param>
    /// <exception cref="LamellaException">The file has another format.</exception>
    public VectorFile(BlobSlices file, VectorFormat format, string what)
    {
        var header = SafetensorsBlob.ReadHeader(file, what);
        format.Require(header, what);
        this.file = file;
        start = header.DataStart;
    }

    /// <param name="first">The place of the first value.</param>
    public void Read(Span<float> values, long first) => file.Read(MemoryMarshal.AsBytes(values), start + (first * sizeof(float)));
}
