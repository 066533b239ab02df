namespace Lamella.Storage;

/// <summary>
/// Writes files completely or not at all, even when the power fails: writes a temporary file, flushes it, renames it and flushes the
/// folder. A full or read-only disk is reported as <see cref="ErrorCodes.DiskFull"/> and leaves the old file. Only their owner can open
/// the files and folders that it creates.
/// </summary>
internal static class DurableFile
{
    /// <summary>Extension of unfinished files.</summary>
    public const string TemporaryExtension = ".part";

    /// <summary>Name of the file by which a process reserves a folder.</summary>
    public const string LockName = ".lock";

    /// <summary>Replaces a file; overwrites a temporary file that a crash left.</summary>
    /// <param name="path">The file; missing folders are created. Only one writer at a time.</param>
    /// <param name="write">Writes the content.</param>
    public static void Replace(string path, Action<Stream> write) => Replace(path, write, getPlace: null);

    /// <summary>Writes a file whose name is the SHA-256 of its content, and returns that.</summary>
    /// <param name="folder">Its folder, which is created if missing. Only one writer at a time.</param>
    /// <param name="write">Writes the content.</param>
    public static string CreateByHash(string folder, Action<Stream> write)
    {
        var sha256 = "";
        Replace(Path.Combine(folder, "new"), file =>
        {
            using var hashed = new HashingStream(file);
            write(hashed);
            sha256 = hashed.Sha256;
        }, () => Path.GetFullPath(Path.Combine(folder, sha256)));
        return sha256;
    }

    /// <param name="getPlace">Gets the file's path after it was written; null: <paramref name="path"/>.</param>
    private static void Replace(string path, Action<Stream> write, Func<string>? getPlace)
    {
        var full = Path.GetFullPath(path);
        var temporary = full + TemporaryExtension;
        try
        {
            Disk.RunGuarded(path, () =>
            {
                Disk.CreateFolder(Path.GetDirectoryName(full)!);
                File.Delete(temporary);
                WriteFlushed(temporary, write);
                Disk.RenameDurably(temporary, getPlace?.Invoke() ?? full);
            });
        }
        catch (Exception fault)
        {
            Disk.DeleteTemporary(temporary);
            if (fault is IOException && Directory.Exists(full))
                throw Disk.CreateDiskFullException(path, fault);
            throw;
        }
    }

    /// <summary>Replaces a file with text: UTF-8 without a byte-order mark.</summary>
    /// <param name="path">The file; missing folders are created. Only one writer at a time.</param>
    /// <param name="text">The content.</param>
    public static void ReplaceText(string path, string text) => Replace(path, stream => stream.Write(Encoding.UTF8.GetBytes(text)));

    /// <summary>Writes and flushes a file in a folder that <see cref="PlaceFolder"/> will rename when it is complete.</summary>
    /// <param name="path">The file; its folder exists.</param>
    /// <param name="write">Writes the content.</param>
    public static void Write(string path, Action<Stream> write) => Disk.RunGuarded(path, () => WriteFlushed(path, write));

    /// <summary>Writes a file that a power failure may damage, so its reader checks it.</summary>
    /// <param name="path">The file; missing folders are created.</param>
    /// <param name="write">Writes the content.</param>
    public static void WriteUnflushed(string path, Action<Stream> write) => Disk.RunGuarded(path, () =>
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        using var file = File.Create(path);
        write(file);
    });

    /// <summary>Appends to an open file and flushes it; after an error the file is unchanged.</summary>
    /// <param name="file">The file, at its end.</param>
    public static void Append(FileStream file, ReadOnlySpan<byte> content)
    {
        var start = file.Position;
        try
        {
            file.Write(content);
            file.Flush(flushToDisk: true);
        }
        catch (Exception fault) when (Disk.IsFull(fault))
        {
            file.SetLength(start);
            file.Position = start;
            throw Disk.CreateDiskFullException(file.Name, fault);
        }
    }

    /// <summary>Creates a folder and its parents if they do not exist.</summary>
    public static void CreateFolder(string path) => Disk.RunGuarded(path, () => Disk.CreateFolder(Path.GetFullPath(path)));

    /// <summary>Gets whether a path is a file, or a folder with more than the lock and the unfinished files of a killed run.</summary>
    public static bool IsTaken(string path)
    {
        var names = Directory.Exists(path) ? Directory.EnumerateFileSystemEntries(path).Select(entry => Path.GetFileName(entry)) : [];
        return File.Exists(path) || names.Any(name => name != LockName && !name.EndsWith(TemporaryExtension, StringComparison.Ordinal));
    }

    /// <summary>Renames a folder of flushed files.</summary>
    /// <param name="temporary">The complete folder.</param>
    /// <param name="place">Its new name, on the same disk; must not exist.</param>
    public static void PlaceFolder(string temporary, string place) => Disk.RunGuarded(place, () =>
    {
        Disk.FlushFolder(temporary);
        Directory.Move(temporary, place);
        Disk.FlushFolder(Path.GetDirectoryName(Path.GetFullPath(place))!);
    });

    /// <summary>Deletes a file or a folder with its content, durably, if it exists.</summary>
    public static void Delete(string path) => Disk.RunGuarded(path, () =>
    {
        if (Path.GetDirectoryName(Path.GetFullPath(path)) is not { } above || !Directory.Exists(above))
            return;
        if (Directory.Exists(path))
            Directory.Delete(path, recursive: true);
        else
            File.Delete(path);
        Disk.FlushFolder(above);
    });

    private static void WriteFlushed(string path, Action<Stream> write)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.Create,
            Access = FileAccess.ReadWrite,
            Share = FileShare.None,
            BufferSize = 1 << 16,
        };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        using var file = new FileStream(path, options);
        write(file);
        file.Flush(flushToDisk: true);
    }
}
