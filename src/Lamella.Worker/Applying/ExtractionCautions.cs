namespace Lamella.Worker;

/// <summary>Passes the warnings that slides got at their extraction on to their patients' predictions.</summary>
internal static class ExtractionCautions
{
    /// <summary>Findings about a file, which do not affect its features.</summary>
    private static readonly string[] AboutFiles =
        [FindingCodes.NameInFileName, FindingCodes.NoPyramid, FindingCodes.BrokenPyramid, FindingCodes.NoPatient];

    /// <param name="bags">The folder of the patients' bags; empty for none.</param>
    /// <param name="cautions">Receives how many patients have such warnings.</param>
    public static List<Example> AddTo(IEnumerable<Example> patients, string bags, List<string> cautions)
    {
        var rows = bags.Length == 0 ? [] : SlideStore.ReadRowsOf(bags);
        var judged = new List<Example>();
        var warned = 0;
        foreach (var patient in patients)
        {
            var warnings = ListWarnings(patient, rows).Distinct().ToList();
            judged.Add(patient with { InputWarnings = [.. warnings, .. patient.InputWarnings] });
            if (warnings.Count > 0)
                warned++;
        }

        if (warned > 0)
            cautions.Add($"The extraction warned of the slides of {Readable.Counted(warned, "patient")}. Each result has its warnings.");
        return judged;
    }

    private static IEnumerable<string> ListWarnings(Example patient, Dictionary<string, SlideRecord> rows)
    {
        if (patient.Bag is not PatientBag { Tiles: StoredBag bag })
            return [];
        var subject = bag.Files.Count > 1 ? $"One of {bag.Files.Count} slides: " : "";
        return from file in bag.Files
               from finding in rows.GetValueOrDefault(Path.GetFileNameWithoutExtension(file))?.Findings ?? []
               where finding.Verdict == SlideVerdict.Warning && !AboutFiles.Contains(finding.Code)
               select subject + GetFirstSentence(finding);
    }

    /// <summary>The further sentences are advice for the person who extracts.</summary>
    private static string GetFirstSentence(Finding finding) => finding.Words.Split(". ")[0].TrimEnd('.') + ".";
}
