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
            opened.JoinChunks();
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
    /// <remarks>Tensors beside the model count too: METTLE has <c>backbone.</c>, and a <c>head.</c> that changes the features.</remarks>
    public void RequireAllTaken()
    {
        var left = tensors.Keys.Where(key => !taken.Contains(key) && !IsUnused(key));
        if (left.Min(StringComparer.Ordinal) is not { } unknown)
            return;

        throw Refused(
            $"its tensor {PrintableText.Of(unknown)} is no part of this architecture, and may belong to a head that changes the features",
            "Check --like. If the model has a further head, export the whole model as an ONNX file "
                + "(docs/guides/researcher/encoders.md#other-models).");
    }

    public LamellaException Refused(string reason, string? remedy = null) =>
        new(ErrorCodes.EncoderRefused, $"The encoder '{origin}' is refused: {reason}.",
        remedy ?? "Check --like, and download the file again. For another architecture, export an ONNX file "
            + "(docs/guides/researcher/encoders.md#other-models).");

    public void Dispose() => files.ForEach(file => file.Dispose());

    /// <summary>Gets whether a tensor is known to have no part in the features. It may be in the model, or in a module around it.</summary>
    private bool IsUnused(string key)
    {
        if (TrainingState().IsMatch(key))
            return true;

        var modules = prefix.Split('.', StringSplitOptions.RemoveEmptyEntries);
        for (var depth = 0; depth <= modules.Length; depth++)
        {
            var owner = string.Concat(modules.Take(depth).Select(module => module + "."));
            if (key.StartsWith(owner, StringComparison.Ordinal) && IsUnusedHead(owner, key[owner.Length..]))
                return true;
        }

        return false;
    }

    private bool IsUnusedHead(string owner, string name)
    {
        if (Classifier().IsMatch(name))
            return true;

        // Only its last layer tells the head of DINO's training from a projection of the features.
        var head = DinoHead().Match(name);
        var lastLayer = $"{owner}{head.Groups["head"].Value}.last_layer";
        return head.Success && tensors.Keys.Any(key => key.StartsWith(lastLayer, StringComparison.Ordinal));
    }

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

    /// <summary>DINOv2's training groups the blocks in chunks, but numbers them throughout: blocks.1.6 is blocks.6.</summary>
    private void JoinChunks()
    {
        foreach (var name in tensors.Keys.Where(key => Chunk().IsMatch(key)).ToList())
        {
            tensors.Remove(name, out var tensor);
            if (!tensors.TryAdd(Chunk().Replace(name, "", 1), tensor))
                throw Refused($"its tensor {PrintableText.Of(name)} belongs to a block that it has twice");
        }
    }

    private void Read(Stream stream, long start, TensorEntry entry, float[] into)
    {
        var type = TensorType.OfSafetensors(entry.Dtype) ?? throw Refused($"its tensor {entry.Name} has the type {entry.Dtype}");
        stream.Position = start + entry.Begin;
        type.Read(stream, into);
    }

    [GeneratedRegex(@"(^|\.)(embeddings|layer[0-9]\.[0-9]+)\.\z")]
    private static partial Regex Inner();

    [GeneratedRegex(@"(?<=(^|\.)blocks\.)[0-9]+\.(?=[0-9]+\.)")]
    private static partial Regex Chunk();

    [GeneratedRegex(@"^(head|head\.fc|fc|classifier|classifier\.1|pooler\.dense)\.(weight|bias)\z")]
    private static partial Regex Classifier();

    [GeneratedRegex(@"^(?<head>(dino_|ibot_)?head)\.(mlp|last_layer2?)\.")]
    private static partial Regex DinoHead();

    [GeneratedRegex(@"^optimizer\.|(^|\.)(mask_token|num_batches_tracked|\w+_loss\.center)\z")]
    private static partial Regex TrainingState();
}
