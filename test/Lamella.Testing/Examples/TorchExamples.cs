using System.IO.Compression;
using System.Runtime.InteropServices;

namespace Lamella.Testing;

/// <summary>Writes PyTorch files with one storage from pickles, given as text with one character a byte.</summary>
internal static class TorchExamples
{
    public static float[] Values => [0, 0.25f, 0.5f, 0.75f, 1, 1.25f];

    /// <summary>Gets a checkpoint with two views of the storage, <c>model.turned</c> and <c>model.end</c>.</summary>
    public static string Views =>
        $"}}({Text("epoch")}K\u0003{Text("model")}ccollections\nOrderedDict\n)R({Text("turned")}{Tensor(0, [3, 2], [1, 3])}"
            + $"{Text("end")}ctorch._utils\n_rebuild_parameter\n{Tensor(4, [2], [1])}\u0085Ruu";

    public static byte[] Archive(string pickle, float[]? values = null)
    {
        using var bytes = new MemoryStream();
        using (var zip = new ZipArchive(bytes, ZipArchiveMode.Create))
        {
            foreach (var (name, content) in new[] { ("data.pkl", Pickle(pickle)), ("data/0", Storage(values ?? Values)) })
            {
                using var entry = zip.CreateEntry("s/" + name, CompressionLevel.NoCompression).Open();
                entry.Write(content);
            }
        }

        return bytes.ToArray();
    }

    public static byte[] OldFormat(string pickle) => [.. Pickle("K\u0001"), .. Pickle("K\u0001"), .. Pickle("}"), .. Pickle(pickle),
        .. Pickle($"]{Text("0")}a"), .. BitConverter.GetBytes((long)Values.Length), .. Storage(Values)];

    private static byte[] Storage(float[] values) => MemoryMarshal.AsBytes<float>(values).ToArray();

    private static byte[] Pickle(string operations) => Encoding.Latin1.GetBytes($"\u0080\u0002{operations}.");

    public static string Tensor(int offset, int[] shape, int[] strides, string type = "Float") =>
        $"ctorch._utils\n_rebuild_tensor_v2\n(({Text("storage")}ctorch\n{type}Storage\n{Text("0")}{Text("cpu")}{Number(6)}tQ"
            + $"{Number(offset)}({string.Concat(shape.Select(Number))}t({string.Concat(strides.Select(Number))}ttR";

    public static string Text(string text) => $"U{(char)text.Length}{text}";

    private static string Number(int value) => "J" + Encoding.Latin1.GetString(BitConverter.GetBytes(value));
}
