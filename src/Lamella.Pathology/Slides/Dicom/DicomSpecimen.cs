using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>Reads how a slide's specimen was prepared (DICOM PS3.16, templates 8001 and 8003).</summary>
internal static partial class DicomSpecimen
{
    // Concepts have a code in SNOMED CT, and an older one in SNOMED RT.
    private static readonly string[] Substance = ["424361007", "G-C350"];
    private static readonly string[] Collection = ["17636008", "P3-02000"];
    private static readonly string[] Staining = ["127790008", "P3-00003"];
    private static readonly string[] FreezingMedium = ["433469005", "F-62232"];
    private static readonly string[] ProcessingType = ["111701"];

    /// <summary>Reads the stain; empty if the file names none.</summary>
    public static string ReadStain(DicomDataSet file)
    {
        var substances = ReadValues(ListSteps(file).Where(MayBeStaining), Substance);
        if (Stains.IsRoutine(string.Join(", ", substances)))
            return Stains.Routine;
        return string.Join(" + ", substances.Where(substance => !Unspecific().IsMatch(substance)));
    }

    /// <summary>Reads the procedure that collected the specimen, such as "Biopsy"; empty if the file names none.</summary>
    public static string ReadCollection(DicomDataSet file) => string.Join(" + ", ReadValues(ListSteps(file), Collection));

    /// <summary>Gets whether a step names the medium of frozen sections, which files give as embedding medium or as fixative.</summary>
    public static bool IsFrozen(DicomDataSet file) => ListSteps(file).SelectMany(step => step.Items(DicomTag.StepContent))
        .Any(item => HasCode(item, DicomTag.ConceptValue, FreezingMedium));

    private static IEnumerable<DicomDataSet> ListSteps(DicomDataSet file) =>
        file.Items(DicomTag.Specimens).SelectMany(specimen => specimen.Items(DicomTag.PreparationSteps));

    private static bool MayBeStaining(DicomDataSet step) =>
        FindItems(step, ProcessingType).All(item => HasCode(item, DicomTag.ConceptValue, Staining));

    private static IEnumerable<DicomDataSet> FindItems(DicomDataSet step, string[] concept) =>
        step.Items(DicomTag.StepContent).Where(item => HasCode(item, DicomTag.ConceptName, concept));

    private static bool HasCode(DicomDataSet item, DicomTag tag, string[] codes) =>
        item.Items(tag).Any(code => codes.Contains(code.Text(DicomTag.CodeValue)));

    private static List<string> ReadValues(IEnumerable<DicomDataSet> steps, string[] concept)
    {
        var values = steps.SelectMany(step => FindItems(step, concept)).Select(ReadValue);
        return [.. values.Where(value => value.Length > 0 && !MissingValue.IsUsualMark(value, [])).Distinct()];
    }

    private static string ReadValue(DicomDataSet item) => PrintableText.Of(
        item.Items(DicomTag.ConceptValue) is [var code, ..] ? code.Text(DicomTag.CodeMeaning) : item.Text(DicomTag.TextValue));

    /// <summary>Matches dyes that many stains share, and words that name no stain.</summary>
    [GeneratedRegex(@"\A(ha?ematoxylin|(water soluble )?eosin|DAB|diaminobenzidine|routine|standard|default)( stain)?\z",
        RegexOptions.IgnoreCase)]
    private static partial Regex Unspecific();
}
