using System.Text.Json.Serialization;

namespace Lamella.Site;

/// <summary>Describes a folder with tissue or case names that was made for a study at this site.</summary>
/// <param name="Folder">Its full path.</param>
internal sealed record TissuePage(string Folder, TissuePageKind Kind)
{
    /// <summary>Gets the number of files that Lamella wrote there for the study, as a purge has found them.</summary>
    public int Files { get; init; }

    /// <summary>Gets their size.</summary>
    public long Bytes { get; init; }

    /// <summary>Counts the study's files, unless an interrupted purge has counted more.</summary>
    internal TissuePage Count(string study)
    {
        List<long> sizes = [];
        Try(() => sizes.AddRange(List(study).Select(name => new FileInfo(Path.Combine(Folder, name)).Length)));
        return sizes.Count > Files ? this with { Files = sizes.Count, Bytes = sizes.Sum() } : this;
    }

    /// <summary>Deletes the study's files. The folder and all other files in it stay.</summary>
    /// <returns>Whether none is left.</returns>
    internal bool TryDelete(string study) => Try(() => PageFiles.Delete(Folder, List(study)));

    private IReadOnlyList<string> List(string study) =>
        Kind == TissuePageKind.Cases ? new CaseBookFiles(Folder).ListFor(study) : new TileReviewFolder(Folder).ListFor(study);

    /// <summary>Runs an action on a user's folder, whose state must not stop the rest of a purge.</summary>
    private static bool Try(Action action)
    {
        try
        {
            action();
            return true;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or LamellaException)
        {
            return false;
        }
    }
}

/// <summary>What a <see cref="TissuePage"/> contains.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<TissuePageKind>))]
internal enum TissuePageKind
{
    /// <summary>Predictions and the page of cases, from <c>site explain</c>.</summary>
    Cases,

    /// <summary>The tiles of a blinded reading, from <c>review-tiles</c>.</summary>
    TileReview,
}
