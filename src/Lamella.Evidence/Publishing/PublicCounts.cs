namespace Lamella.Evidence;

/// <summary>Removes from the patients of each hospital what the <see cref="Withholding"/> names.</summary>
internal sealed class PublicCounts(StudyProtocol protocol, Withholding withheld)
{
    private readonly List<SiteId> sites = [.. protocol.Sites.Select(site => site.Id).Order()];
    private readonly bool omitsPatients = withheld.UncountedPatients > 0;

    public HospitalPatients Hide(HospitalPatients counts) => counts with
    {
        All = counts.All - withheld.UncountedPatients,
        IsLowerLimit = omitsPatients,
        Columns = [.. counts.Columns.Select(Hide)],

        // Notes count patients in words. The rows of a shared table, less those of the other hospitals, would give a withheld size.
        Notes = counts.Notes.RemoveAll(note => note.HasNumber() && (!withheld.Wholes.IsEmpty || withheld.Outcomes.Contains(note.Site))),
    };

    private HospitalColumn Hide(HospitalColumn column)
    {
        // An outcome has the count 0 only where the hospital has no such set of patients.
        bool IsHidden(SiteId site, int? count) => column.Counted switch
        {
            CountedPatients.Found or CountedPatients.Whole => withheld.Wholes.Contains(site),
            CountedPatients.Part => withheld.Sizes.Contains(site),
            CountedPatients.Outcome => withheld.Outcomes.Contains(site) && count != 0,
            _ => false,
        };

        return column with
        {
            Counts = [.. sites.Zip(column.Counts, (site, count) => IsHidden(site, count) ? null : count)],
            Total = omitsPatients && column.Counted == CountedPatients.Whole ? null : column.Total,
        };
    }
}
