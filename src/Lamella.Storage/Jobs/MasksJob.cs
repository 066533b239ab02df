using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Lists a page of a store's slides with their masks. It is given no table, so it cannot show an outcome.</summary>
/// <param name="Store">The store's absolute path.</param>
internal sealed record MasksJob(string Store) : JobSpec
{
    public const int PageSize = 20;

    public static JobAnswer<MaskList> Answer { get; } = new();

    /// <summary>Gets the page, from 1.</summary>
    public int Page { get; init; } = 1;

    /// <summary>Gets a part of the wanted slides' names, or a pseudonym; empty for all slides.</summary>
    public string Search { get; init; } = "";

    public bool IsOnlyCorrected { get; init; }

    /// <summary>Gets the patients who have withdrawn consent.</summary>
    public ImmutableArray<string> Without { get; init; } = [];

    [JsonIgnore]
    public override IEnumerable<string> Reads => [Store];
}

/// <param name="Area">The part of a slide that the store's contract reads, in words.</param>
/// <param name="ReadClasses">The classes of the outlines inside which it reads; empty for whole slides.</param>
/// <param name="Page">The page that is listed, from 1.</param>
internal sealed record MaskList(
    string Area, ImmutableArray<string> ReadClasses, MaskCounts Counts, int Page, int Pages, ImmutableArray<MaskedSlide> Slides);

/// <summary>Counts the slides of a whole store.</summary>
/// <param name="Unread">Files without a mask, such as damaged ones and copies. They are not among the slides.</param>
internal sealed record MaskCounts(int Slides, int Doubtful, int Excluded, int Outlined, int Unread);

/// <param name="Slide">Its pseudonym.</param>
/// <param name="Name">Its file's name. Folders are left out, because they may be named after outcomes.</param>
/// <param name="Facts">Its tissue and tiles, in words.</param>
internal sealed record MaskedSlide(string Slide, string Name, string Facts, ImmutableArray<string> Findings)
{
    public bool IsRefused { get; init; }

    public bool IsDoubtful { get; init; }

    public bool IsExcluded { get; init; }

    public bool IsOutlined { get; init; }

    public bool HasUpload { get; init; }

    /// <summary>Gets whether its outlines have changed since it was extracted.</summary>
    public bool IsPending { get; init; }

    /// <summary>Gets its pictures; null if they are missing or damaged.</summary>
    public MaskPictures? Pictures { get; init; }
}

/// <param name="Overview">A JPEG of the slide.</param>
/// <param name="Overlay">A translucent PNG of its mask.</param>
internal sealed record MaskPictures(byte[] Overview, byte[] Overlay);
