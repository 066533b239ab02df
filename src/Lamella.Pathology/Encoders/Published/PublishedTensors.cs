using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>The tensors of published weights, from safetensors or PyTorch files. Each is read when it is taken.</summary>
internal sealed partial class PublishedTensors : IDisposable
{
    private readonly List<IDisposable> files = [];
    private readonly Dictionary<string, (long[] Shape, Action<float[]> Read)> tensors = [];
    private readonly HashSet<string> taken = [];
    private readonly string origin;
    private string prefix = "";

    private PublishedTensors(string origin) => this.origin = origin;

    /// <summary>Gets or sets what receives the number of tensors that were taken.</summary>
    public Action<JobProgress>? Progress { get; set; }

    /// <exception cref="LamellaException">A file is damaged, or of another kind.</exception>
    public static PublishedTensors Open(IReadOnlyList<string> paths)
    {
        var opened = new PublishedTensors(paths.Count == 1 ? paths[0] : Path.GetDirectoryName(paths[0])!);
        try
        {
            foreach (var path in paths)
                opened.Add(path);
            return opened;
        }
        catch
        {
            opened.Dispose();
            throw;
        }
    }

    /// <summary>Finds a tensor behind any prefix, such as <c>vit.</c> or <c>model.</c>, which all other names then have too.</summary>
    public bool TryAnchor(string name)
    {
        var found = tensors.Keys.Where(key => key == name || key.EndsWith("." + name, StringComparison.Ordinal))
            .Select(key => key[..^name.Length]).Where(start => !Inner().IsMatch(start)).ToList();
        if (found.Count > 1)
            throw Refused($"it has several models, with the tensors {found[0]}{name} and {found[1]}{name}");
        prefix = found.FirstOrDefault("");
        return found.Count == 1;
    }

    public bool Has(string name) => tensors.ContainsKey(prefix + name);

    /// <summary>Counts numbered layers by the highest number, so that a gap is a missing tensor.</summary>
    /// <param name="list">What stands before the number, such as <c>blocks.</c>.</param>
    public int Count(string list) => tensors.Keys.Where(key => key.StartsWith(prefix + list, StringComparison.Ordinal))
        .Select(key => ushort.TryParse(key[(prefix + list).Length..].Split('.')[0], out var number) ? number + 1 : 0).Append(1).Max();

    /// <summary>Gets one extent of a tensor.</summary>
    /// <exception cref="LamellaException">The tensor is missing, or has too few sides.</exception>
    public int SideOf(string name, int side) => Find(name).Shape is var shape && side < shape.Length && shape[side] is > 0 and <= 1 << 16
        ? (int)shape[side] : throw Refused($"its tensor {Describe(name)}");

    /// <summary>Reads a tensor, row by row.</summary>
    /// <exception cref="LamellaException">It is missing, has another shape, or a value is not finite.</exception>
    public float[] Take(string name, params int[] shape)
    {
        var (found, read) = Find(name);
        if (!found.SequenceEqual(shape.Select(side => (long)side)))
            throw Refused($"its tensor {Describe(name)} instead of [{string.Join(", ", shape)}]");
        var count = found.Aggregate(1L, (product, side) => product * side);
        var values = count <= Array.MaxLength / sizeof(float) ? new float[count] : throw Refused($"its tensor {Describe(name)}");
        read(values);
        taken.Add(prefix + name);
        Progress?.Invoke(new JobProgress(taken.Count, tensors.Count));
        return Array.TrueForAll(values, float.IsFinite) ? values : throw Refused($"its tensor {prefix}{name} is not finite");
    }

    /// <summary>Accepts that the graph does not use the tensors whose names start so.</summary>
    public void Ignore(string start) =>
        taken.UnionWith(tensors.Keys.Where(key => key.StartsWith(prefix + start, StringComparison.Ordinal)));

    /// <summary>Checks that the graph uses every tensor, apart from classifiers and what only training needs.</summary>
    public void RequireAllTaken()
    {
        if (tensors.Keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal) && !taken.Contains(key)
            && !Unused().IsMatch(key[prefix.Length..])).Order(StringComparer.Ordinal).FirstOrDefault() is { } unknown)
            throw Refused($"its tensor {PrintableText.Of(unknown)} is no part of this architecture");
    }

    public LamellaException Refused(string reason, string? remedy = null) =>
        new(ErrorCodes.EncoderRefused, $"The encoder '{origin}' is refused: {reason}.",
        remedy ?? "Check --like, and download the file again. For another architecture, export an ONNX file "
            + "(docs/guides/researcher/encoders.md#other-models).");

    public void Dispose() => files.ForEach(file => file.Dispose());

    private (long[] Shape, Action<float[]> Read) Find(string name) =>
        tensors.TryGetValue(prefix + name, out var tensor) ? tensor : throw Refused($"it lacks the tensor {prefix}{name}");

    private string Describe(string name) => $"{prefix}{name} has the shape [{string.Join(", ", Find(name).Shape)}]";

    private void Add(string path)
    {
        var stream = File.OpenRead(path);
        files.Add(stream);
        var start = new byte[9];
        stream.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
        if (start.AsSpan().SequenceEqual("version h"u8))
            throw new LamellaException(ErrorCodes.EncoderRefused, $"'{path}' is a pointer of Git LFS, without the weights.",
                "In its folder, run: git lfs pull");
        if (start[^1] == '{')
        {
            var header = Safetensors.ReadHeader(stream, $"'{path}'");
            foreach (var entry in header.Tensors)
                tensors[entry.Name] = ([.. entry.Shape], into => Read(stream, header.DataStart, entry, into));
            return;
        }

        var file = TorchFile.Open(path, (what, fault) =>
            new LamellaException(ErrorCodes.EncoderRefused, $"The encoder '{path}' {what}", "Download the file again.", fault));
        files.Add(file);
        foreach (var (name, tensor) in file.Tensors)
            tensors[name] = (tensor.Shape, into => file.Read(tensor, into));
    }

    private void Read(Stream stream, long start, TensorEntry entry, float[] into)
    {
        var type = TensorType.OfSafetensors(entry.Dtype) ?? throw Refused($"its tensor {entry.Name} has the type {entry.Dtype}");
        stream.Position = start + entry.Begin;
        type.Read(stream, into);
    }

    [GeneratedRegex(@"(^|\.)(embeddings|layer[0-9]\.[0-9]+)\.\z")]
    private static partial Regex Inner();

    [GeneratedRegex(@"^(head|fc|pooler|classifier)\.|(^|\.)(mask_token|num_batches_tracked)\z")]
    private static partial Regex Unused();
}
