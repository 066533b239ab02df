namespace Lamella.Simulation;

/// <summary>A hospital repeats the sums that it released for an earlier study. A simulation with its draws does so too.</summary>
internal static class RepeatedSums
{
    /// <summary>Replaces a site's fresh sums by those in the real site's register, which is only read.</summary>
    public static SiteData Apply(SiteData data, SiteDataLoader loader, StudyProtocol protocol)
    {
        if (data.Sums is null || loader.Source.RealSite is not { } folder)
            return data;

        var register = new ReleaseRegister(SiteFolder.Locate(folder));
        if (!register.HasSums)
            return data;

        var key = register.NameKey;
        var patients = data.Cohort!.Summed.Select(patient => PatientPseudonym.Of(key, patient.Id));
        var summed = new SummedPatients(loader.Source.Map, [.. patients], data.ReportedCounts.Train) { Contract = loader.Contract?.Hash() };
        return data with { Sums = register.FindForSimulation(protocol, summed) ?? data.Sums };
    }
}
