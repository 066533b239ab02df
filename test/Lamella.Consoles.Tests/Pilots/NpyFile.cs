namespace Lamella.Consoles.Tests;

internal static class NpyFile
{
    /// <summary>Writes a bag as NumPy does.</summary>
    /// <param name="values">The features of one tile after the other.</param>
    public static void Write(string path, int dimension, IReadOnlyList<float> values)
    {
        var shape = $"({values.Count / dimension}, {dimension})";
        var header = $"{{'descr': '<f4', 'fortran_order': False, 'shape': {shape}, }}".PadRight(117) + "\n";
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        using var file = new BinaryWriter(File.Create(path));
        file.Write([0x93, .. "NUMPY"u8, 1, 0, (byte)header.Length, 0, .. Encoding.ASCII.GetBytes(header)]);
        foreach (var value in values)
            file.Write(value);
    }
}
