using Microsoft.Extensions.DependencyInjection;
using static Lamella.Federation.Readable;

namespace Lamella.Site;

/// <summary>Finds what is based on a patient, from a site's folder; the site may be stopped.</summary>
internal static class PatientTraceReader
{
    /// <param name="patient">The patient's id, as in the hospital's table.</param>
    /// <exception cref="LamellaException">No cohort contains the patient.</exception>
    public static async Task<LedgerTrace> OpenAsync(string folder, string patient, CancellationToken cancellation)
    {
        var place = SiteVerb.Open(folder);
        var containing = await SiteVerb.WithStoppedAsync(folder,
            services => services.GetRequiredService<CohortService>().ContainingAsync(patient, cancellation));
        var cohorts = new CohortStore(place).List();
        var hasWithdrawn = cohorts.SelectMany(cohort => cohort.Exclusions).Any(exclusion => exclusion.Patient == patient);
        if (containing.Count == 0 && !hasWithdrawn && !new UpdateOrigins(place).WasDrawn(cohorts, patient))
            throw new LamellaException(ErrorCodes.RequestRefused, "No cohort of this hospital has a patient with that id.",
                "Write the id as in the table, with leading zeros.");
        var trace = new PatientTrace(place, SiteIdentity.SiteOf(place.Identity), patient);
        return new LedgerTrace(trace.IsAffected, () =>
        {
            var (updates, models, runs) = trace.Counts;
            var found = updates == 0
                ? "No update of this hospital is based on this patient."
                : $"{Counted(updates, "update")} of this hospital and {Counted(models, "model")} of {Counted(runs, "run")} are based on "
                    + "this patient.";
            if (trace.IsCountedAsTested)
                found += " The totals of a report count this patient among those who were tested.";
            return trace.PurgedStudies.Count == 0
                ? found
                : $"{found} Unknown for {string.Join(", ", trace.PurgedStudies.Select(Readable.Hash))}: these studies' data were "
                    + "deleted here.";
        });
    }
}
