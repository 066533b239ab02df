using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>
/// Reads what two standards say of a slide's tissue: TCGA's barcodes and DICOM's codes. The result is a few plain words, such as "normal
/// frozen", which identify nobody. It is empty if neither says anything.
/// </summary>
internal static partial class SampleCodes
{
    public const string Tumour = "tumour";

    private const string Normal = "normal", Metastasis = "metastasis", Frozen = "frozen";

    /// <summary>Reads the first text that has a barcode, by the code tables of the Genomic Data Commons.</summary>
    public static string Read(params IEnumerable<string> texts)
    {
        // In a path, the barcode that is nearest to the file is the slide's.
        var barcode = texts.Select(text => Barcode().Matches(text).LastOrDefault()).FirstOrDefault(found => found is not null);
        if (barcode is null)
            return "";

        var tissue = barcode.Groups["sample"].Value switch
        {
            "02" or "04" => "recurrence",
            "06" or "07" => Metastasis,
            ['1', _] => Normal,
            _ => Tumour,
        };
        return barcode.Groups["frozen"].Success ? $"{tissue} {Frozen}" : tissue;
    }

    /// <summary>Finds the part of a barcode that names the person, in one spelling; empty for none.</summary>
    public static string FindPerson(string text) => Person().Match(text).Value.ToUpperInvariant().Replace('_', '-').Replace('.', '-');

    /// <summary>Reads the barcodes of glass and specimen, the modifier of the anatomic structure, and the embedding medium.</summary>
    public static string Read(DicomDataSet file)
    {
        var specimens = file.Items(DicomTag.Specimens);
        var ids = specimens.Select(specimen => specimen.Text(DicomTag.SpecimenId));
        var words = Read([file.Text(DicomTag.Container), file.Text(DicomTag.Barcode), .. ids]).Split(' ');

        var structures = specimens.SelectMany(specimen => specimen.Items(DicomTag.Structure));
        var modifiers = structures.SelectMany(structure => structure.Items(DicomTag.StructureModifier)).Select(NameTissue).ToList();

        // A glass with a tumour and its normal margin is a slide of the tumour.
        var coded = Array.Find([Tumour, Metastasis, Normal], modifiers.Contains);
        var tissue = coded is null or Tumour && words[0].Length > 0 ? words[0] : coded ?? "";
        return words.Contains(Frozen) || DicomSpecimen.IsFrozen(file) ? $"{tissue} {Frozen}".TrimStart() : tissue;
    }

    /// <summary>Replaces the part of a barcode that names a person. Its hospital's code may look like a stain, such as ER or HE.</summary>
    public static string ReplacePerson(string name, string mark) => Person().Replace(name, mark);

    /// <summary>Concepts have a code in SNOMED CT, and an older one in SNOMED RT.</summary>
    private static string NameTissue(DicomDataSet modifier) => modifier.Text(DicomTag.CodeValue) switch
    {
        "86049000" or "M-80003" => Tumour,
        "14799000" or "M-80006" => Metastasis,
        "17621005" or "G-A460" => Normal,
        _ => "",
    };

    [GeneratedRegex(@"TCGA([-_.])[A-Z0-9]{2}\1[A-Z0-9]{4}\1(?<sample>[01][0-9])(?![0-9])[A-Z]?(\1[0-9]{2}\1(?<frozen>[TMB]S))?",
        RegexOptions.IgnoreCase)]
    private static partial Regex Barcode();

    [GeneratedRegex("TCGA[-_.][A-Z0-9]{2}[-_.][A-Z0-9]{4}(?![A-Z0-9])", RegexOptions.IgnoreCase)]
    private static partial Regex Person();
}
