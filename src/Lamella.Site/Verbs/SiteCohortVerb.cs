using System.CommandLine;
using Microsoft.Extensions.DependencyInjection;

namespace Lamella.Site;

/// <summary><c>site cohort add|list|exclude</c>: manages the hospital's cohorts, which never leave it.</summary>
internal static class SiteCohortVerb
{
    public static Command Create() =>
        new("cohort", "Add this hospital's tables and bags, and exclude patients who withdraw consent.") { Add(), List(), Exclude() };

    private static Argument<string> Name() => new("name") { Description = "Name of the cohort at this hospital." };

    private static Command Add()
    {
        var (folder, name) = (SiteVerb.Folder(), Name());
        var map = new Option<string>("--map")
        {
            Description = "The map: which columns and codes of this hospital match the study's (docs/reference/tables.md).",
            Required = true
        };
        var table = new Option<string?>("--table") { Description = "The patients' table; default: the map's first table." };
        var store = new Option<string?>("--store") { Description = "Folder of the bags; default: the map's." };
        var data =
            new Option<string?>("--data") { Description = "Folder that the map's paths are relative to; default: the map's folder." };
        var command = new Command("add",
            "Give a name to a table, its slides' features and their map, for use in studies. Repeat the command to change them.")
        {
            folder, name, map, table, store, data
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var mapFile = Path.GetFullPath(parsed.GetRequiredValue(map));
            var request = new CohortRequest(
                parsed.GetRequiredValue(name), mapFile, Path.GetFullPath(parsed.GetValue(data) ?? Path.GetDirectoryName(mapFile)!),
                FullPath(parsed.GetValue(table)), FullPath(parsed.GetValue(store)));
            var place = parsed.GetRequiredValue(folder);
            Show(await SiteVerb.DoAsync(place, "cohorts", request, people => people.AddCohortAsync(request, cancellation), cancellation),
                parsed.InvocationConfiguration.Output);
            using var client = SiteVerb.Ask(place);
            if (await client.IsRunningAsync(cancellation))
                SiteVerb.WarnOfLostRecords(await client.GetSiteAsync(cancellation), parsed.InvocationConfiguration.Output);
        });
        return command;

        static string? FullPath(string? path) => path is null ? null : Path.GetFullPath(path);
    }

    private static Command List()
    {
        var folder = SiteVerb.Folder();
        var command = new Command("list", "List this hospital's cohorts.") { folder };
        command.SetAction(async (parsed, cancellation) =>
        {
            var output = parsed.InvocationConfiguration.Output;
            var all = new CohortStore(SiteVerb.Open(parsed.GetRequiredValue(folder))).List();
            foreach (var cohort in all)
                Show(await DescribeAsync(parsed.GetRequiredValue(folder), cohort, cancellation), output);
            if (all.Count == 0)
                output.WriteLine($"No cohorts yet. Add one: ./lamella site cohort add "
                    + $"{ShellWord.Quote(parsed.GetRequiredValue(folder))} NAME --map MAP --table FILE --store STORE");
        });
        return command;
    }

    private static Command Exclude()
    {
        var (folder, name) = (SiteVerb.Folder(), Name());
        var patient = new Argument<string>("patient") { Description = "The patient's id, as in the table." };
        var by = new Option<string>("--by") { Description = "Your name.", Required = true };
        var reason = new Option<string>("--reason")
        {
            Description = "The reason; stored at "
            + "this site.",
            DefaultValueFactory = _ => "consent withdrawn"
        };
        var command = new Command("exclude", "Exclude a patient, as after a withdrawal of consent, from every further update, in all "
            + "studies and cohorts.") { folder, name, patient, by, reason };
        command.SetAction(async (parsed, cancellation) =>
        {
            var (place, output, id) = (parsed.GetRequiredValue(folder), parsed.InvocationConfiguration.Output,
                parsed.GetRequiredValue(patient));
            var request = new ExclusionRequest(parsed.GetRequiredValue(name), id, parsed.GetRequiredValue(by),
                parsed.GetRequiredValue(reason));
            var cohort = await SiteVerb.DoAsync(place, "exclusions", request, people => people.ExcludePatientAsync(request, cancellation),
                cancellation);
            output.WriteLine($"The patient is excluded from every further update, in every cohort. Cohort '{cohort.Name}' now has "
                + $"{cohort.Exclusions.Length} excluded patients.");
            output.WriteLine("Each running study with secure aggregation begins a new attempt, which can need new approvals: enter "
                + $"further withdrawals now. To see how many are left: ./lamella site status {ShellWord.Quote(place)}");
            output.WriteLine("Folders of 'predict', 'explain' and 'review-tiles' may still show this patient: delete them. "
                + "An open tile review can be sent first, and then leaves the patient out.");
            output.WriteLine("A finished study keeps its patients' scores in the site's folder until its data are deleted (site purge).");
            output.WriteLine($"Show what is already based on this patient: ./lamella ledger show {ShellWord.Quote(place)} "
                + $"--touched-by {ShellWord.Quote(id)}");
        });
        return command;
    }

    private static void Show(AddedCohort added, TextWriter output)
    {
        var (cohort, map) = (added.Cohort, added.Cohort.ToMap());
        output.WriteLine($"{cohort.Name}: "
            + $"{string.Join(", ", map.Tables.Select(t => t.File))}{(map.Bags.Length > 0 ? $"; bags in {map.Bags}" : "; no bags")}");
        output.WriteLine(
            $"  added {cohort.Added:yyyy-MM-dd}, {(cohort.Exclusions.IsEmpty ? "no patient" : $"{cohort.Exclusions.Length} patients")} "
                + $"excluded, {(added.Fingerprint is { } found ? $"fingerprint {Readable.Hash(found)}" : $"UNUSABLE: {added.Problem}")}");
    }

    private static async Task<AddedCohort> DescribeAsync(string place, SiteCohort cohort, CancellationToken cancellation)
    {
        try
        {
            return new AddedCohort(cohort, await SiteVerb.WithStoppedAsync(place,
                services => services.GetRequiredService<CohortService>().FingerprintAsync(cohort, cancellation)), "");
        }
        catch (LamellaException fault)
        {
            return new AddedCohort(cohort, null, $"{fault.Fault} {fault.Remedy}");
        }
    }
}
