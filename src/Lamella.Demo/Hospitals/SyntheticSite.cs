namespace Lamella.Demo;

/// <summary>A generated hospital.</summary>
/// <param name="Name">Its display name.</param>
/// <param name="Folder">Contains <c>slides/</c>, <c>truth/</c>, <c>clinical.csv</c> and <c>map.yaml</c>; extraction writes to
/// <c>store/</c>.</param>
/// <param name="SlideColumn">Column of the clinical table with the slide's file name, without its extension.</param>
/// <param name="PatientColumn">Column of the clinical table with the patient's id.</param>
internal sealed record SyntheticSite(string Id, string Name, string Folder, int Patients, string SlideColumn, string PatientColumn)
{
    public string SlideFolder => Path.Combine(Folder, "slides");

    /// <summary>Gets the folder of lesion outlines, one GeoJSON file per slide.</summary>
    public string TruthFolder => Path.Combine(Folder, "truth");

    /// <summary>Gets the clinical table in the hospital's own format; it links slides to patients.</summary>
    public string ClinicalFile => Path.Combine(Folder, "clinical.csv");

    /// <summary>Gets the store to extract the slides to, as named in the map.</summary>
    public string StoreFolder => Path.Combine(Folder, "store");
}
