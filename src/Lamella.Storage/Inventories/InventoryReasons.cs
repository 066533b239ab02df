namespace Lamella.Storage;

/// <summary>Words why an inventory leaves out a row or a file. A study adds its own <see cref="ExclusionReasons"/>.</summary>
internal static class InventoryReasons
{
    public const string NoId = "no patient's id";
    public const string Filtered = "not selected by the map's filter";
    public const string External = "external, and only for testing";
    public const string OtherCohort = "of another cohort";
    public const string OtherRow = "only other rows of the patient meet the criteria";
    public const string NotInFirstTable = "not in the first table";
    public const string Withdrawn = "consent withdrawn";

    public const string NoRow = "in no row of the table";
    public const string TwoOwners = "two patients could own it";
    public const string NoOwner = "given to no patient by hand";
    public const string Namesake = "another slide in another folder has the same name";
    public const string Excluded = "excluded by the table of overrides";

    public const string NotExtracted = "not extracted yet";
    public const string LabelPicture = "named like a photo of the label or the whole glass";
    public const string Hidden = "hidden";
    public const string InBin = "in a bin, a snapshot or another folder of the file server";
    public const string SmallPicture = "a small picture of another program";
    public const string NoSlide = "not a slide";
    public const string NoBag = "not a file of features";
    public const string InSubfolder = "in a subfolder, and features are read from one folder";
    public const string OwnFolder = "a store or a pilot of Lamella";
    public const string LinkedAgain = "a link to a folder that is listed already";
    public const string NotPermitted = "a folder that this user has no permission to read";
    public const string NotUtf8 = "its name is not in UTF-8; rename the file, for example with convmv";
    public const string NoMiraxFile = "part of a MIRAX slide whose .mrxs file is missing";

    public static string OfFormat(string ending) => $"the format {ending.ToLowerInvariant()} is not supported; export it as tiled TIFF";

    public static string OfFeatureFormat(string ending) =>
        $"features in the format {ending.ToLowerInvariant()} are not supported; save each slide's as a .npy, .h5 or .pt file";

    public static string OfFinding(string code) => $"refused by the extraction: {code}";

    public static string OfOtherBags(string ending) => $"the folder's features are its {ending} files";

    public static string OfExcludedPatient(string reason) => $"the patient is excluded: {reason}";
}
