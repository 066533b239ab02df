using System.Runtime.InteropServices;

namespace Lamella.Federation;

/// <summary>The format of a safetensors file with one or more flat vectors of a model, such as an update.</summary>
/// <param name="manifest">Names and shapes of each vector's tensors.</param>
/// <param name="parts">Names of the vectors; an empty name adds no prefix.</param>
internal sealed class VectorFormat(ParameterManifest manifest, IReadOnlyList<string> parts)
{
    private readonly Lazy<byte[]> header = new(() => SafetensorsHeader.Encode(Safetensors.Layout(manifest, parts)));

    /// <summary>Gets the number of values of all vectors.</summary>
    public long Count => (long)manifest.TotalCount * parts.Count;

    /// <summary>Gets the length of a file, in bytes.</summary>
    public long Length => header.Value.Length + (Count * sizeof(float));

    /// <summary>Creates the bytes before the values.</summary>
    public byte[] CreateHeader() => [.. header.Value];

    /// <summary>Checks that a file has this format.</summary>
    /// <param name="what">Its name, for error messages.</param>
    public void Require(SafetensorsHeader header, string what) => Safetensors.RequireLayout(header, manifest, parts, what);

    /// <summary>
    /// Validates a file: returns the fault, or null with the file at its first value. Everything before the values has a fixed content, so
    /// that an update cannot carry other data.
    /// </summary>
    public string? GetFormatError(Stream file)
    {
        var due = header.Value;
        if (file.Length != Length)
            return "its length does not match the study's model";
        var found = new byte[due.Length];
        file.Position = 0;
        file.ReadExactly(found);
        return found.AsSpan().SequenceEqual(due) ? null : "its header does not match the study's model";
    }

    /// <summary>Writes a file.</summary>
    /// <param name="values">All vectors, one after the other.</param>
    public void Write(Stream stream, float[] values)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(values.Length, Count);
        stream.Write(CreateHeader());
        stream.Write(MemoryMarshal.AsBytes(values.AsSpan()));
    }
}
