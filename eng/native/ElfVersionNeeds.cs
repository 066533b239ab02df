#if !ELF_READER_ONLY
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text;
#endif

namespace Lamella.Build;

/// <summary>What <see cref="ElfVersionNeeds.MarkWeak"/> found.</summary>
internal enum VersionNeed
{
    /// <summary>The library asks for no such version; nothing was changed.</summary>
    Absent,

    /// <summary>The entry was weak already; nothing was changed.</summary>
    AlreadyWeak,

    /// <summary>The entry was strong and is weak now.</summary>
    Marked,
}

/// <summary>
/// Reads the version requirements of a 64-bit little-endian ELF shared object by the tables the dynamic loader reads (program headers,
/// then the dynamic section), and can mark one of them weak, so that a system without that version warns instead of refusing to load.
/// Layouts: System V ABI, chapters 4 and 5; Linux Standard Base Core, symbol versioning.
/// </summary>
internal sealed class ElfVersionNeeds
{
    private const uint SegmentLoad = 1;
    private const uint SegmentDynamic = 2;
    private const long TagPltRelocationSize = 2;
    private const long TagStrings = 5;
    private const long TagSymbols = 6;
    private const long TagRelocations = 7;
    private const long TagRelocationSize = 8;
    private const long TagPltRelocations = 23;
    private const long TagSymbolVersions = 0x6ffffff0;
    private const long TagVersionNeeds = 0x6ffffffe;
    private const long TagVersionNeedCount = 0x6fffffff;
    private const ushort WeakFlag = 2;
    private const int RelocationSize = 24;
    private const int SymbolSize = 24;
    private const byte AnyVersion = 1;

    private readonly byte[] image;

    private ElfVersionNeeds(byte[] image) => this.image = image;

    /// <summary>Marks the requirement of <paramref name="version"/> from <paramref name="library"/> weak, in place.</summary>
    /// <param name="image">The whole file.</param>
    /// <param name="library">Name of the needed library, as in DT_NEEDED.</param>
    /// <param name="version">Name of the version.</param>
    /// <exception cref="InvalidDataException">The file is not such an ELF file, is cut short, or a relocation needs
    /// a symbol of that version.</exception>
    public static VersionNeed MarkWeak(byte[] image, string library, string version)
    {
        var elf = new ElfVersionNeeds(image);
        elf.CheckHeader();
        var entry = elf.Find(library, version);
        if (entry < 0)
            return VersionNeed.Absent;
        elf.CheckUnused(elf.UInt16(entry + 6), version);
        var flags = elf.UInt16(entry + 4);
        if ((flags & WeakFlag) != 0)
            return VersionNeed.AlreadyWeak;
        image[entry + 4] = (byte)(flags | WeakFlag);
        return VersionNeed.Marked;
    }

    /// <summary>Lets the loader bind an imported function to the version that the system has, in place.</summary>
    /// <param name="replacement">The function to import: the same one, or one with the same parameters whose name is no longer.</param>
    public static void Rebind(byte[] image, string symbol, string replacement)
    {
        if (replacement.Length > symbol.Length)
            throw new ArgumentException("The name does not fit.", nameof(replacement));
        var elf = new ElfVersionNeeds(image);
        elf.CheckHeader();
        var strings = elf.FileOffset(elf.Dynamic(TagStrings));
        var symbols = elf.FileOffset(elf.Dynamic(TagSymbols));
        foreach (var index in elf.ListUsedSymbols())
        {
            var entry = symbols + (index * SymbolSize);
            var name = strings + elf.UInt32(entry);
            var isImported = elf.UInt16(entry + 6) == 0;
            if (!isImported || elf.Text(name) != symbol)
                continue;
            var version = elf.VersionOffset(index);
            image[version] = AnyVersion;
            image[version + 1] = 0;
            Encoding.ASCII.GetBytes(replacement + "\0").CopyTo(image, name);
        }
    }

    /// <summary>Lists the versions without which the loader refuses the file, such as GLIBC_2.34.</summary>
    public static IEnumerable<string> ListRequired(byte[] image)
    {
        var elf = new ElfVersionNeeds(image);
        elf.CheckHeader();
        foreach (var need in elf.ListNeeds())
        {
            if ((elf.UInt16(need.Entry + 4) & WeakFlag) == 0)
                yield return need.Version;
        }
    }

    private void CheckHeader()
    {
        if (image.Length < 64 || image[0] != 0x7f || image[1] != 'E' || image[2] != 'L' || image[3] != 'F')
            throw new InvalidDataException("not an ELF file");
        if (image[4] != 2 || image[5] != 1)
            throw new InvalidDataException("not a 64-bit little-endian ELF file");
    }

    /// <summary>Offset of the Vernaux entry, or -1.</summary>
    private long Find(string library, string version)
    {
        foreach (var need in ListNeeds())
        {
            if (need.Library == library && need.Version == version)
                return need.Entry;
        }

        return -1;
    }

    private IEnumerable<(string Library, string Version, long Entry)> ListNeeds()
    {
        var needs = Dynamic(TagVersionNeeds);
        if (needs == 0)
            yield break;
        var strings = FileOffset(Dynamic(TagStrings));
        var need = FileOffset(needs);
        for (var left = Dynamic(TagVersionNeedCount); left > 0; left--)
        {
            var library = Text(strings + UInt32(need + 4));
            var entry = need + UInt32(need + 8);
            for (int entries = UInt16(need + 2); entries > 0; entries--)
            {
                yield return (library, Text(strings + UInt32(entry + 8)), entry);
                entry += UInt32(entry + 12);
            }

            need += UInt32(need + 12);
        }
    }

    /// <summary>A weak version is safe only while nothing is bound to a symbol of it.</summary>
    private void CheckUnused(int versionIndex, string version)
    {
        foreach (var symbol in ListUsedSymbols())
        {
            if ((UInt16(VersionOffset(symbol)) & 0x7fff) == versionIndex)
                throw new InvalidDataException($"a relocation needs symbol {symbol} of version {version}: it cannot be made weak");
        }
    }

    private long VersionOffset(long symbol) => FileOffset(Dynamic(TagSymbolVersions)) + (2 * symbol);

    /// <summary>Lists the numbers of the symbols that relocations use.</summary>
    private HashSet<long> ListUsedSymbols()
    {
        var symbols = new HashSet<long>();
        AddSymbols(symbols, Dynamic(TagRelocations), Dynamic(TagRelocationSize));
        AddSymbols(symbols, Dynamic(TagPltRelocations), Dynamic(TagPltRelocationSize));
        symbols.Remove(0);
        return symbols;
    }

    private void AddSymbols(HashSet<long> symbols, long address, long size)
    {
        if (address == 0)
            return;
        var start = FileOffset(address);
        for (var at = start; at + RelocationSize <= start + size; at += RelocationSize)
            symbols.Add(UInt32(at + 12));
    }

    /// <summary>Value of a dynamic tag, 0 where it is absent.</summary>
    private long Dynamic(long tag)
    {
        for (var index = 0; index < UInt16(56); index++)
        {
            var header = ProgramHeader(index);
            if (UInt32(header) != SegmentDynamic)
                continue;
            var at = Int64(header + 8);
            for (var end = at + Int64(header + 32); at < end; at += 16)
            {
                if (Int64(at) == tag)
                    return Int64(at + 8);
            }
        }

        return 0;
    }

    private long FileOffset(long address)
    {
        for (var index = 0; index < UInt16(56); index++)
        {
            var header = ProgramHeader(index);
            var start = Int64(header + 16);
            if (UInt32(header) == SegmentLoad && address >= start && address < start + Int64(header + 32))
                return address - start + Int64(header + 8);
        }

        throw new InvalidDataException($"address {address:x} lies in no loaded segment");
    }

    private long ProgramHeader(int index) => Int64(32) + ((long)index * UInt16(54));

    private string Text(long at)
    {
        var length = 0;
        while (image[Check(at + length, 1)] != 0)
            length++;
        return Encoding.ASCII.GetString(image, (int)at, length);
    }

    private ushort UInt16(long at) => BitConverter.ToUInt16(image, Check(at, 2));

    private uint UInt32(long at) => BitConverter.ToUInt32(image, Check(at, 4));

    private long Int64(long at) => BitConverter.ToInt64(image, Check(at, 8));

    private int Check(long at, int count)
    {
        if (at < 0 || at + count > image.Length)
            throw new InvalidDataException($"cut short: {count} bytes at {at} of {image.Length}");
        return (int)at;
    }
}

/// <summary>
/// Changes a library so that it loads with glibc 2.34 and libstdc++ 11 (docs/adr/0001-torchsharp-on-debian-12.md).
/// </summary>
internal static class OlderLinux
{
    private const string ConditionWait = "_ZNSt18condition_variable4waitERSt11unique_lockISt5mutexE";

    /// <summary>Removes the known needs for newer versions, in place. A library without them stays as it is.</summary>
    /// <exception cref="InvalidDataException">The library needs one of these versions for another symbol.</exception>
    public static void Adapt(byte[] image)
    {
        // Only a marker that nothing calls has this version.
        ElfVersionNeeds.MarkWeak(image, "libstdc++.so.6", "GLIBCXX_3.4.32");

        // The newer version differs only for a thread that is cancelled while it waits.
        Replace(image, "libstdc++.so.6", "GLIBCXX_3.4.30", ConditionWait, ConditionWait);

        // The newer version differs only in how it reports an overflow.
        Replace(image, "libm.so.6", "GLIBC_2.35", "hypot", "hypot");
    }

    /// <summary>Replaces the only import of a version, if the library needs that version.</summary>
    public static void Replace(byte[] image, string library, string version, string symbol, string replacement)
    {
        if (!ElfVersionNeeds.ListRequired(image).Contains(version))
            return;
        ElfVersionNeeds.Rebind(image, symbol, replacement);
        ElfVersionNeeds.MarkWeak(image, library, version);
    }
}

#if !ELF_READER_ONLY
/// <summary>The build step: reads <see cref="Source"/>, adapts it and writes <see cref="Destination"/>.</summary>
public sealed class AdaptToOlderLinux : Microsoft.Build.Utilities.Task
{
    [Microsoft.Build.Framework.Required]
    public string Source { get; set; } = "";

    [Microsoft.Build.Framework.Required]
    public string Destination { get; set; } = "";

    public override bool Execute()
    {
        try
        {
            var image = File.ReadAllBytes(Source);
            OlderLinux.Adapt(image);
            Directory.CreateDirectory(Path.GetDirectoryName(Destination)!);

            // An older output may be hard-linked into program folders: remove the name, never write through it.
            File.Delete(Destination);
            var unfinished = Destination + ".tmp";
            File.WriteAllBytes(unfinished, image);
            File.Move(unfinished, Destination);
            return true;
        }
        catch (InvalidDataException fault)
        {
            Log.LogError("{0}: {1}", Source, fault.Message);
            return false;
        }
    }
}
#endif
