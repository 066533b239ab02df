namespace Lamella.Pathology;

/// <summary>A tensor in a PyTorch file: a view of a storage, which several tensors may share.</summary>
/// <param name="Storage">The storage's key.</param>
/// <param name="Offset">Position of the first value in the storage, in values.</param>
/// <param name="Strides">Distance between neighbours along each side, in values.</param>
internal sealed record StoredTensor(TensorType Type, string Storage, long Offset, long[] Shape, long[] Strides)
{
    private const int MaxSides = 8, MaxDepth = 8, MaxName = 1000;

    /// <summary>Gets the number of values.</summary>
    public long Count { get; } = Shape.Aggregate(1L, (count, side) => checked(count * side));

    /// <summary>Gets the number of stored values from the first to the last.</summary>
    public long Extent => Count == 0 ? 0 : Shape.Zip(Strides).Aggregate(1L, (sum, side) => checked(sum + ((side.First - 1) * side.Second)));

    /// <summary>Gets whether the values are stored row by row, without gaps.</summary>
    public bool IsContiguous =>
        Shape.Index().All(side => side.Item <= 1 || Strides[side.Index] == Shape[(side.Index + 1)..].Aggregate(1L, (a, b) => a * b));

    /// <summary>Gets where a value is stored, counted from the first.</summary>
    /// <param name="index">Its number, row by row.</param>
    public long PositionOf(long index)
    {
        var position = 0L;
        for (var side = Shape.Length - 1; side >= 0; index /= Shape[side--])
            position += index % Shape[side] * Strides[side];
        return position;
    }

    /// <summary>Finds the tensors in a pickle. Keys of nested dictionaries are joined by dots; a lone tensor has an empty name.</summary>
    /// <exception cref="InvalidDataException">A tensor is invalid.</exception>
    public static Dictionary<string, StoredTensor> FindAll(object? pickle)
    {
        var (tensors, seen) = (new Dictionary<string, StoredTensor>(), new HashSet<PickleReader.Call>());
        Visit(pickle, "", 0);
        return tensors;

        void Visit(object? value, string name, int depth)
        {
            if (value is not PickleReader.Call call)
                return;
            if (depth > MaxDepth || name.Length > MaxName || tensors.Count > TorchFile.MaxTensors)
                throw new InvalidDataException("its tensors are too many, nested too deeply, or have too long names");
            if (call.Function is ("torch._utils", "_rebuild_parameter" or "_rebuild_parameter_with_state"))
                Visit(call.Arguments.FirstOrDefault(), name, depth + 1);
            else if (call.Function is ("torch._utils", _))
                tensors[name] = Describe(call);
            else if (seen.Add(call))
                VisitItems(call, name, depth);
        }

        void VisitItems(PickleReader.Call dictionary, string name, int depth)
        {
            foreach (var pair in dictionary.Items.Chunk(2))
            {
                if (pair is [(string or long) and var key, PickleReader.Call item])
                    Visit(item, name.Length == 0 ? $"{key}" : $"{name}.{key}", depth + 1);
            }
        }
    }

    private static StoredTensor Describe(PickleReader.Call call) =>
        call.Function?.Member is "_rebuild_tensor" or "_rebuild_tensor_v2"
        && call.Arguments is [List<object?> storage, long offset and >= 0, List<object?> shape, List<object?> strides, ..]
        && storage is ["storage", PickleReader.Name type, string key, ..]
        && shape.Count <= MaxSides && shape.Count == strides.Count && shape.Concat(strides).All(number => number is long and >= 0L)
            ? new StoredTensor(TensorType.Of(type.Member), key, offset, [.. shape.Cast<long>()], [.. strides.Cast<long>()])
            : throw new InvalidDataException("it has a tensor that is sparse, quantised or invalid");
}
