namespace Lamella.Worker;

/// <summary>Reads a site's patients of a study. Its models were not trained on the test patients.</summary>
internal static class StudyPatients
{
    /// <param name="seed">The seed that drew them.</param>
    /// <param name="totals">The sums that scale their inputs; null if the study needs none.</param>
    /// <param name="cautions">Receives what has changed in their data since the study.</param>
    /// <exception cref="LamellaException">The data are missing or invalid.</exception>
    internal static SiteExamples Read(PatientsJob job, StudyUse use, StudyProtocol protocol, ulong seed, ColumnSums? totals,
        List<string> cautions)
    {
        var site = protocol.Sites.First(s => s.Id == use.Site);
        var data = new SiteDataLoader(protocol, site, SiteSource.Of(use, job.Map, job.MapFile)).Load(seed);
        cautions.AddRange(ListChanges(use, job.Map, data.Cohort!));
        return data.WithTotals(totals);
    }

    /// <summary>Describes how a cohort may differ from the one with which its study ran.</summary>
    /// <exception cref="LamellaException">The study has no roster, and has lost patients.</exception>
    internal static IEnumerable<string> ListChanges(StudyUse use, SiteMap map, Cohort cohort)
    {
        if (use.Roster is { } roster)
            return new RosterReader(roster, use.ReadProtocol(), use.Site, map, "/").DescribeChanges();
        if (use.Members is { } members && cohort.Selected.Length < members.Names.Count)
        {
            var lost = Readable.Counted(members.Names.Count - cohort.Selected.Length, "patient");
            throw new LamellaException(ErrorCodes.CohortChanged,
                $"The tables have changed since the study, and lack {lost} of it. The study has no roster, so its folds are unknown.",
                "Restore the rows and slides that the study used. Further rows do no harm.");
        }

        const string NoRoster = "This study has no roster, so its test patients were drawn again from the present tables. If these have "
            + "changed since the study, the results here may be too good.";
        return [NoRoster, .. SlideSelection.DescribeLeftOut(cohort.Slides).Select(note => $"{note} The study may have used them.")];
    }

    /// <summary>Reads the totals that scale a job's inputs; null if it has none.</summary>
    public static ColumnSums? ReadTotals(JobFolder job, JobSpec spec, StudyProtocol protocol)
    {
        if (spec.Inputs.All(i => i.Name != JobFolder.Aggregates))
            return null;
        using var file = File.OpenRead(job.GetInputFile(JobFolder.Aggregates));
        return ColumnSums.Read(file, protocol, "The totals");
    }
}
