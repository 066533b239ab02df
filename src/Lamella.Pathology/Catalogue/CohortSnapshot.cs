namespace Lamella.Pathology;

/// <summary>A slide of a fixed cohort.</summary>
/// <param name="Slide">Its pseudonym.</param>
/// <param name="Patient">The patient's pseudonym.</param>
internal sealed record CohortSlide(string Slide, string Patient, string BagSha256);

/// <summary>A cohort fixed at one moment; its hash identifies exactly these bags. It contains only pseudonyms.</summary>
/// <param name="Name">Its display name.</param>
/// <param name="ContractSha256">Hash of the feature contract of its bags.</param>
/// <param name="Made">When it was created; not part of the hash.</param>
/// <param name="Slides">Slides in ordinal order of their pseudonyms.</param>
internal sealed record CohortSnapshot(string Name, string ContractSha256, DateTimeOffset Made, IReadOnlyList<CohortSlide> Slides)
{
    /// <summary>
    /// Gets the SHA-256 of the lines <c>lamella-cohort=1</c>, <c>contract=</c> and <c>slide patient bag</c> per slide in ordinal order.
    /// </summary>
    public string Hash => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(
        $"lamella-cohort=1\ncontract={ContractSha256}\n"
            + string.Concat(Slides.OrderBy(s => s.Slide, StringComparer.Ordinal).Select(s => $"{s.Slide} {s.Patient} {s.BagSha256}\n")))));

    /// <summary>Creates a cohort from all slides with a bag and a patient, with or without those that have warnings.</summary>
    public static CohortSnapshot Of(string name, string contractSha256, DateTimeOffset made, IEnumerable<SlideRecord> slides,
        bool withWarnings = true) =>
        new(name, contractSha256, made, [.. slides
            .Where(s => s.BagSha256.Length > 0 && s.PatientPseudonym.Length > 0 && (withWarnings || s.Verdict == SlideVerdict.Ok))
            .Where(s => !SlideComparison.LeavesOut(s) && !s.Has(FindingCodes.TwoPatients))
            .Select(s => new CohortSlide(s.Slide, s.PatientPseudonym, s.BagSha256))
            .DistinctBy(s => s.Slide).OrderBy(s => s.Slide, StringComparer.Ordinal)]);
}
