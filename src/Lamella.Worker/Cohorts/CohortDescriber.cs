namespace Lamella.Worker;

/// <summary>Describes a cohort to the site, which does not read tables itself.</summary>
internal static class CohortDescriber
{
    /// <summary>Describes a cohort; hashes its files before parsing them.</summary>
    /// <exception cref="LamellaException">A file is missing, or the data do not fit the study.</exception>
    public static CohortDescription Describe(DescribeJob job)
    {
        var fingerprint = CohortFingerprint.Of(job);
        var study = job.Study is null ? null : new StudyDescriber(job.Study, job.Map, job.MapFile);
        return Describe(job, fingerprint, study) with { Further = AnswerFurther(job, fingerprint) };
    }

    private static CohortDescription Describe(DescribeJob job, string fingerprint, StudyDescriber? study)
    {
        var ids = job.NameKey is null ? [] : PatientsOf(job.Map);
        var table = new CohortDescription(fingerprint, [.. ids.Select(id => PatientPseudonym.Of(job.NameKey!, id))], [], Leak: null);
        return study?.Complete(table, job, ids) ?? table;
    }

    private static ImmutableArray<CohortDescription>? AnswerFurther(DescribeJob job, string fingerprint)
    {
        if (job.Further is null)
            return null;
        try
        {
            var study = new StudyDescriber(job.Further.Study, job.Map, job.MapFile);
            return [.. job.ListFurther().Select(question => Describe(question, fingerprint, study))];
        }
        catch (LamellaException)
        {
            // The main answer still holds. Whoever needs a further one asks for it, and gets the error then.
            return null;
        }
    }

    /// <summary>Reads the patients' ids from the first table.</summary>
    private static ImmutableArray<string> PatientsOf(SiteMap map)
    {
        var rows = DelimitedTable.Read("/", map.Tables[0]);
        return [.. rows.Rows.Select(r => rows.Cell(r, map.Tables[0].Patient)).Distinct().Order(StringComparer.Ordinal)];
    }
}
