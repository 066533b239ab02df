namespace Lamella.Pathology;

/// <summary>Decides which patients of a grown table take part in an update, and in the test of the earlier model.</summary>
internal static class UpdateCandidates
{
    /// <param name="listEligible">Lists the patients whom the study would take.</param>
    public static void Select(StudyProtocol protocol, SiteId site, Candidates candidates, EarlierPatients earlier,
        Func<IEnumerable<string>> listEligible, List<string> notes)
    {
        if (earlier.Recorded is null)
            notes.Add(EarlierPatients.Unknown);
        if (protocol.IsEvaluation)
        {
            var known = candidates.Exclude(Exclusion.EarlierStudy, earlier.Contains);
            notes.Add($"Not tested, because they are not new: {Readable.Counted(known, "patient")}.");
            return;
        }

        // Differential privacy covers the difference between two studies, but only if no patient decides whether others take part.
        if (protocol.Plan.HasGuarantee(site))
            return;

        var added = listEligible().Intersect(candidates.Ids).Where(patient => !earlier.Contains(patient)).ToHashSet();
        var count = $"New since the earlier study: {Readable.Counted(added.Count, "patient")}.";
        if (added.Count == 0 || added.Count >= protocol.Reporting.MinimumCell)
        {
            notes.Add(count);
            return;
        }

        notes.Add($"{count} Fewer than {protocol.Reporting.MinimumCell} wait for a later retraining, because the difference between the "
            + "two studies' results would describe them.");
        candidates.Exclude(Exclusion.Waiting, added.Contains);
    }
}
