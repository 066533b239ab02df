namespace Lamella.Worker;

/// <summary>The result of an extraction.</summary>
/// <param name="Summary">Counts.</param>
/// <param name="ContractSha256">Hash of the bags' contract.</param>
/// <param name="Owners">The table that links slides to patients; null without one.</param>
internal sealed record ExtractionReport(ExtractionSummary Summary, string ContractSha256, SlideOwners? Owners)
{
    /// <summary>Gets the same in the types that a site can read.</summary>
    internal SlidesExtracted ToAnswer()
    {
        var counts = new ExtractionCounts(Summary.Made, Summary.Kept, Summary.Refused, Summary.Unreachable, Summary.Tiles, Summary.Elapsed,
            Summary.OtherFiles, Summary.UnreadableFolders, Summary.UnusedOverrides, Summary.UnusedRegions, Summary.Gone);
        var table = Owners is null ? null : new ExtractionTable(Owners.Patients, Owners.PatientColumn, Owners.SlideColumn);
        return new SlidesExtracted(counts, ContractSha256, table) { Pace = Summary.Pace };
    }
}
