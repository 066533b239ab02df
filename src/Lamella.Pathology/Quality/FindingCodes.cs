namespace Lamella.Pathology;

internal static class FindingCodes
{
    /// <summary>The file is not a readable slide.</summary>
    public const string Unreadable = "unreadable";

    /// <summary>The file is truncated or damaged.</summary>
    public const string Damaged = "damaged";

    /// <summary>The format requires a newer slide library.</summary>
    public const string FormatUnsupported = "format-unsupported";

    /// <summary>This user has no permission to read the file.</summary>
    public const string NotPermitted = "not-permitted";

    /// <summary>The folder or share is unreachable, so nothing is known about the slide.</summary>
    public const string Unreachable = "unreachable";

    /// <summary>An identifier of the table leads to no slide in the archive.</summary>
    public const string NotInArchive = "not-in-archive";

    /// <summary>The size of a pixel is unknown.</summary>
    public const string NoResolution = "no-resolution";

    /// <summary>The resolution is impossible for a slide scanner.</summary>
    public const string AbsurdResolution = "absurd-resolution";

    /// <summary>The resolution is coarser than the contract requires, so tiles are enlarged.</summary>
    public const string CoarseResolution = "coarse-resolution";

    /// <summary>The file states another resolution than <c>--mpp</c>.</summary>
    public const string OtherResolution = "other-resolution";

    /// <summary>The sides of a pixel differ.</summary>
    public const string UnequalPixels = "unequal-pixels";

    /// <summary>The file has several scanned areas, and regions that do not say which they belong to.</summary>
    public const string Scenes = "scenes";

    /// <summary>The file has images that may be tissue and are not read.</summary>
    public const string ImagesLeftOut = "images-left-out";

    /// <summary>The picture has the four inks of a printer.</summary>
    public const string PrintColours = "print-colours";

    /// <summary>Only one level, or a gap between levels: reading is slow.</summary>
    public const string NoPyramid = "no-pyramid";

    /// <summary>Coarse levels show a different image than level 0.</summary>
    public const string BrokenPyramid = "broken-pyramid";

    /// <summary>No tissue was found.</summary>
    public const string NoTissue = "no-tissue";

    public const string LittleTissue = "little-tissue";

    /// <summary>No tile has enough tissue.</summary>
    public const string NoTile = "no-tile";

    /// <summary>Very few tiles.</summary>
    public const string FewTiles = "few-tiles";

    public const string OutOfFocus = "out-of-focus";

    /// <summary>Pen ink.</summary>
    public const string Pen = "pen";

    /// <summary>Many tiles are out of focus, under ink or folded.</summary>
    public const string BadTiles = "bad-tiles";

    /// <summary>Black regions, which were not scanned or are lost.</summary>
    public const string Black = "black";

    /// <summary>The slide is blank.</summary>
    public const string White = "white";

    /// <summary>A slide without colour.</summary>
    public const string GreyScale = "grey-scale";

    /// <summary>A stain other than H&amp;E or HES.</summary>
    public const string OtherStain = "other-stain";

    /// <summary>The same pixels under another name.</summary>
    public const string Duplicate = "duplicate";

    /// <summary>Another patient has the same pixels under another name.</summary>
    public const string TwoPatients = "two-patients";

    /// <summary>Another series of the same glass slide is used.</summary>
    public const string Rescan = "rescan";

    /// <summary>The slide or its archive names another patient than the clinical table.</summary>
    public const string OtherPatient = "other-patient";

    /// <summary>Excluded by the hospital's own table.</summary>
    public const string Excluded = "excluded";

    /// <summary>The file name may contain a person's name.</summary>
    public const string NameInFileName = "name-in-file-name";

    /// <summary>The file name suggests a photo of a label or a whole slide.</summary>
    public const string LabelPicture = "label-picture";

    /// <summary>The slide's region file is invalid.</summary>
    public const string RegionsInvalid = "regions-invalid";

    /// <summary>The slide's region file neither selects tissue nor labels tiles.</summary>
    public const string RegionsUnused = "regions-unused";

    /// <summary>The contract reads only inside outlines, and the slide lacks them.</summary>
    public const string NoOutline = "no-outline";

    /// <summary>A pathologist has excluded the slide. It keeps its bag.</summary>
    public const string ExcludedByHand = "excluded-by-hand";

    /// <summary>The file was deleted from the folder that the store follows. It keeps its bag.</summary>
    public const string Deleted = "deleted";

    /// <summary>More tiles and features than a bag can contain.</summary>
    public const string TooManyTiles = "too-many-tiles";

    /// <summary>The contract requires stain normalisation, but the slide's stains could not be measured.</summary>
    public const string StainUnknown = "stain-unknown";

    /// <summary>The clinical table has no patient for the slide.</summary>
    public const string NoPatient = "no-patient";

    /// <summary>The slide's patient has withdrawn consent.</summary>
    internal const string Withdrawn = "withdrawn";

    /// <summary>The encoder returned numbers that are not finite for a tile.</summary>
    public const string NotFinite = "not-finite";
}
