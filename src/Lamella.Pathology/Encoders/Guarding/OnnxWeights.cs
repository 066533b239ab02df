namespace Lamella.Pathology;

/// <summary>
/// Finds tensors whose data are in files beside the model. A path in a model could name any file of the hospital, so these must be ordinary
/// files in the model's own folder, given by their plain names.
/// </summary>
internal sealed class OnnxWeights(string model)
{
    private const int MaxNameLength = 255;
    private readonly SortedDictionary<string, long> sizes = new(StringComparer.Ordinal);
    private string key = "";
    private string? name;
    private long offset;
    private long? length;

    /// <summary>Gets the names of all files, sorted.</summary>
    public IReadOnlyList<string> Files => sizes.Count == 0 ? [] : [.. sizes.Keys];

    /// <summary>Gets or sets whether the tensor says that its data are outside the model.</summary>
    public bool IsOutside { get; set; }

    /// <summary>Gets whether the tensor says anything of data outside the model.</summary>
    public bool IsMentioned => IsOutside || name is not null;

    public void StartTensor() => (name, offset, length, IsOutside) = (null, 0, null, false);

    /// <summary>Reads the name of an entry, then its value; false if it is invalid.</summary>
    public bool TryAdd(int field, ReadOnlySpan<byte> text)
    {
        var value = Encoding.UTF8.GetString(text);
        if (field == 1)
        {
            key = value;
            return true;
        }

        var isNumber = long.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        switch (key)
        {
            case "location": name = value; return true;
            case "offset": offset = number; return isNumber;
            case "length": length = number; return isNumber;
            default: return key == "checksum";
        }
    }

    /// <summary>Gets the number of bytes that the tensor has in its file; null if it may not be read from there.</summary>
    public long? Measure()
    {
        if (!IsOutside || name is null || !IsPlain(name))
            return null;
        if (!sizes.TryGetValue(name, out var size))
        {
            var file = new FileInfo(Path.Combine(FolderOf(model), name));
            if (!file.Exists || file.LinkTarget is not null)
                return null;
            sizes.Add(name, size = file.Length);
        }

        var bytes = length ?? size - offset;
        return offset <= size && bytes > 0 && bytes <= size - offset ? bytes : null;
    }

    /// <summary>Gets the folder that the files of a model are in.</summary>
    public static string FolderOf(string model) => Path.GetDirectoryName(Path.GetFullPath(model))!;

    public static bool IsPlain(string name) => name.Length is > 0 and <= MaxNameLength && name is not ("." or "..")
        && !name.Any(c => c is '/' or '\\' or ':' || char.IsControl(c));
}
