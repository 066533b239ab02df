using System.Text.RegularExpressions;

namespace Lamella.Storage;

/// <summary>Recognises hidden files, and the folders in which file servers keep deleted files, older versions and previews.</summary>
internal static partial class SkippedNames
{
    /// <summary>Gets why a file is skipped; null if it is not. Office programs mark an open file with one that starts with ~$.</summary>
    public static string? OfFile(string name) => name is ['.', ..] or ['~', '$', ..] ? InventoryReasons.Hidden : null;

    /// <summary>Gets why a folder is skipped with all its files; null if it is not.</summary>
    public static string? OfFolder(string name)
    {
        if (name.StartsWith('.'))
            return InventoryReasons.Hidden;
        return ServerMark().IsMatch(name) || BinName().IsMatch(ComposedText.Of(name)) ? InventoryReasons.InBin : null;
    }

    /// <summary>Gets why a file, or a folder above it, is skipped; null if none is.</summary>
    /// <param name="path">A path relative to the folder of slides.</param>
    public static string? OfPath(string path)
    {
        var names = path.Split('/', '\\');
        return names[..^1].Select(OfFolder).FirstOrDefault(reason => reason is not null) ?? OfFile(names[^1]);
    }

    /// <summary>The runtime replaces the bytes of a name that are not UTF-8, and then cannot open the file by that name.</summary>
    public static bool IsUndecodable(string path) => path.Contains('\uFFFD') && !Path.Exists(path);

    // Servers mark their own folders with a sign, in any language: #recycle, @eaDir, $RECYCLE.BIN, ~snapshot, @GMT-2024.01.31.
    // People write such a sign before an id, as in #P001.
    [GeneratedRegex(@"^[#@$~](\p{L}\P{Nd}*\z|GMT)")]
    private static partial Regex ServerMark();

    [GeneratedRegex(@"^[\W_]*((network )?recycle[dr]?([ ._-]?bin)?|(network )?trash(es|box|can)?( folder)?|deleted( (items|files))?"
        + @"|papierkorb|corbeille|papelera( de reciclaje)?|cestino|lixeira|reciclagem|prullenbak|papperskorg(en)?|papirkurv|kosz"
        + @"|\u043a\u043e\u0440\u0437\u0438\u043d\u0430|\u56de\u6536\u7ad9|(\u3054\u307f|\u30b4\u30df)\u7bb1|\ud734\uc9c0\ud1b5"
        + @"|snapshots?([ ._-][0-9][0-9 ._-]*)?|lost\+found|macosx|system volume information|dfsrprivate|temporary items)"
        + @"(-[0-9]+)?[\W_]*\z", RegexOptions.IgnoreCase)]
    private static partial Regex BinName();
}
