namespace Lamella.Worker;

/// <summary>Lists a study's patients, slides and folds for the hospital's data steward.</summary>
internal static class RosterLister
{
    /// <exception cref="LamellaException">The data are missing, or do not fit the study.</exception>
    public static RosterList List(RosterJob job)
    {
        var protocol = job.Study.ReadProtocol();
        var site = protocol.Sites.First(s => s.Id == job.Study.Site);
        var source = SiteSource.Of(job.Study, job.Map, mapFile: "");
        var cohort = new SiteDataLoader(protocol, site, source).ReadCohort(protocol.Seeds[0]);
        List<string> summary = [RosterRows.Summarise([cohort]), .. SlideSelection.DescribeLeftOut(cohort.Slides)];
        var hasBegun = job.Study.Roster is not null || job.Study.Members is not null;
        if (hasBegun)
            summary.AddRange(StudyPatients.ListChanges(job.Study, job.Map, cohort));

        var rows = RosterRows.List(cohort, protocol.Seeds[0]).Concat(ListOtherSlides(job.Map, cohort));
        if (job.Study.Roster is { } roster)
        {
            var changes = new RosterReader(roster, protocol, site.Id, job.Map, "/").ListChanges().Distinct();
            rows = MarkChanges(rows, cohort, changes.ToLookup(found => found.Patient, found => found.Change));
        }

        var list = new RosterList(protocol.Title, [.. summary], [.. rows]);
        if (job.Output is null)
            return list;
        DurableFile.Replace(Path.Combine(job.Output, RosterJob.FileName), file => file.Write(Encoding.UTF8.GetBytes(list.ToCsv())));
        if (cohort.Tables is null)
            return list with { Rows = [] };

        var inventory = Path.Combine(job.Output, Inventory.FileName);
        new StudyInventory(protocol, [(source, cohort)]).Take(readsBags: false).Write(inventory);
        return list with { Summary = list.Summary.Add($"Every row and file is listed in {inventory}"), Rows = [] };
    }

    private static IEnumerable<RosterRow> MarkChanges(IEnumerable<RosterRow> rows, Cohort cohort, ILookup<string, string> changes)
    {
        var present = cohort.Patients.Select(patient => patient.Id).ToHashSet();
        foreach (var row in rows)
        {
            var isChanged = changes.Contains(row.Patient) && (row.IsUsed || !present.Contains(row.Patient));
            yield return isChanged ? row with { Reason = $"changed since the study: {string.Join("; ", changes[row.Patient])}" } : row;
        }
    }

    /// <summary>Lists the slides that the study never judged. Those of withdrawn patients are listed nowhere.</summary>
    private static IEnumerable<RosterRow> ListOtherSlides(SiteMap map, Cohort cohort)
    {
        const string Reason = "not in the cohort: the table or the map's filter omits the patient, or the slide came later";
        if (cohort.Slides.IsEmpty)
            return [];
        var withdrawn = Withdrawals.List(map, cohort.FirstIds);
        var joined = new JoinedTables("/", map, new CohortProblems(cohort.Site), []);
        return new ListedSlides("/", map, joined).Slides.ExceptBy(cohort.Slides.Select(slide => slide.BagFile), slide => slide.BagFile)
            .Where(slide => !withdrawn.Contains(slide.Patient))
            .Select(slide => new RosterRow(slide.Patient, slide.Name, Set: "", Fold: null, Reason));
    }
}
