using System.Buffers.Binary;
using System.IO.Compression;

namespace Lamella.Pathology;

/// <summary>
/// Reads the tensors of a file that <c>torch.save</c> wrote, and executes nothing of it. Since PyTorch 1.6 it is a zip archive with a
/// pickle and the storages; before, five pickles and then the storages. No tensor has more bytes than the file. Not thread-safe.
/// </summary>
internal sealed class TorchFile : IDisposable
{
    /// <summary>Maximum number of tensors.</summary>
    public const int MaxTensors = 50_000;

    private const string Pickle = "data.pkl";

    private readonly FileStream file;
    private readonly Func<string, Exception, LamellaException> createError;
    private readonly Dictionary<string, (long Start, long Bytes, ZipArchiveEntry? Entry)> storages = [];
    private ZipArchive? archive;

    private TorchFile(FileStream file, Func<string, Exception, LamellaException> createError) =>
        (this.file, this.createError) = (file, createError);

    /// <summary>Gets the tensors, named as by <see cref="StoredTensor.FindAll"/>.</summary>
    public IReadOnlyDictionary<string, StoredTensor> Tensors { get; private set; } = ImmutableDictionary<string, StoredTensor>.Empty;

    /// <summary>Gets the stream of the whole file.</summary>
    public FileStream Stream => file;

    /// <summary>Opens a file, and checks that every tensor lies inside it.</summary>
    /// <param name="createError">Creates the error for an invalid file, from the words that follow the file's name.</param>
    public static TorchFile Open(string path, Func<string, Exception, LamellaException> createError)
    {
        var opened = new TorchFile(File.OpenRead(path), createError);
        try
        {
            opened.ReadIndex();
            return opened;
        }
        catch (Exception fault) when (IsDamage(fault))
        {
            opened.Dispose();
            throw opened.ToError(fault);
        }
    }

    /// <summary>Reads all values of a tensor as floats, row by row.</summary>
    public void Read(StoredTensor tensor, Span<float> into)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(into.Length, tensor.Count);
        try
        {
            if (tensor.IsContiguous)
            {
                ReadStored(tensor, into);
                return;
            }

            var stored = new float[checked((int)tensor.Extent)];
            ReadStored(tensor, stored);
            for (var i = 0; i < into.Length; i++)
                into[i] = stored[tensor.PositionOf(i)];
        }
        catch (Exception fault) when (IsDamage(fault))
        {
            throw ToError(fault);
        }
    }

    /// <summary>Gets whether a tensor is stored row by row, and uncompressed.</summary>
    public bool IsPlain(StoredTensor tensor)
    {
        var entry = storages[tensor.Storage].Entry;
        return tensor.IsContiguous && entry?.CompressedLength == entry?.Length;
    }

    public void Dispose()
    {
        archive?.Dispose();
        file.Dispose();
    }

    private void ReadIndex()
    {
        var first = file.ReadByte();
        file.Position = 0;
        Tensors = first switch
        {
            'P' => ReadArchive(),
            0x80 => ReadPickles(),
            _ => throw new InvalidDataException("the signature is missing"),
        };
        foreach (var tensor in Tensors.Values)
        {
            if (!storages.TryGetValue(tensor.Storage, out var storage) || storage.Bytes > file.Length - storage.Start
                || checked((tensor.Offset + Math.Max(tensor.Extent, tensor.Count)) * tensor.Type.Bytes) > storage.Bytes)
                throw new InvalidDataException("a tensor has more values than the file stores");
        }
    }

    private Dictionary<string, StoredTensor> ReadArchive()
    {
        archive = new ZipArchive(file, ZipArchiveMode.Read, leaveOpen: true);
        var pickle = archive.Entries.FirstOrDefault(entry => entry.Name == Pickle)
            ?? throw new InvalidDataException($"{Pickle} is missing");
        var root = pickle.FullName[..^Pickle.Length];
        using (var order = archive.GetEntry(root + "byteorder")?.Open())
        {
            if (order?.ReadByte() is 'b')
                throw new InvalidDataException("its numbers are big-endian");
        }

        foreach (var entry in archive.Entries.Where(entry => entry.FullName == $"{root}data/{entry.Name}"))
            storages[entry.Name] = (0, entry.Length, entry);
        using var stream = new BufferedStream(pickle.Open());
        return StoredTensor.FindAll(PickleReader.Read(stream));
    }

    private Dictionary<string, StoredTensor> ReadPickles()
    {
        // A number that marks the format, its version, and facts about the machine.
        for (var i = 0; i < 3; i++)
            _ = PickleReader.Read(file);
        var tensors = StoredTensor.FindAll(PickleReader.Read(file));
        var types = tensors.Values.DistinctBy(tensor => tensor.Storage).ToDictionary(tensor => tensor.Storage, tensor => tensor.Type);
        var count = new byte[sizeof(long)];
        foreach (var key in (PickleReader.Read(file) as List<object?> ?? []).OfType<string>().TakeWhile(types.ContainsKey))
        {
            file.ReadExactly(count);
            var bytes = checked((long)BinaryPrimitives.ReadUInt64LittleEndian(count) * types[key].Bytes);
            storages[key] = (file.Position, bytes, null);
            file.Position += Math.Min(bytes, file.Length);
        }

        return tensors;
    }

    private void ReadStored(StoredTensor tensor, Span<float> into)
    {
        var ((start, _, entry), size) = (storages[tensor.Storage], tensor.Type.Bytes);
        using var packed = entry?.Open();
        var (stream, block) = (packed ?? file, new byte[TensorType.BlockValues * size]);
        if (stream.CanSeek)
            stream.Position = start + (tensor.Offset * size);
        for (var left = stream.CanSeek ? 0 : tensor.Offset * size; left > 0; left -= block.Length)
            stream.ReadExactly(block, 0, (int)Math.Min(left, block.Length));
        tensor.Type.Read(stream, into);
    }

    // The archive's reader throws the last two for offsets and methods that no archive has.
    private static bool IsDamage(Exception fault) =>
        fault is InvalidDataException or IOException or OverflowException or ArgumentException or NotSupportedException;

    private LamellaException ToError(Exception fault) => createError("is not a readable PyTorch file: "
        + $"{(fault is EndOfStreamException ? "it is truncated" : PrintableText.Of(fault.Message).TrimEnd('.'))}.", fault);
}
