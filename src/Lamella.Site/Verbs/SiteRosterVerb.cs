using System.CommandLine;

namespace Lamella.Site;

/// <summary><c>site roster FOLDER STUDY [--cohort NAME]</c>: lists a study's patients, slides and folds at this hospital.</summary>
internal static class SiteRosterVerb
{
    public static Command Create()
    {
        var folder = SiteVerb.Folder();
        var study = SiteVerb.Study();
        var cohort = new Option<string?>("--cohort")
        {
            Description = "Show the roster that an approval with this cohort would give. By default: the approved study's own.",
        };
        var command = new Command("roster", "List a study's patients, slides and folds, and why each other slide is left out. The list "
            + "stays at the hospital.") { folder, study, cohort };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = SiteVerb.Ask(parsed.GetRequiredValue(folder));
            var asked = SiteVerb.StudyNamed(await client.GetSiteAsync(cancellation), parsed.GetRequiredValue(study));
            var request = new RosterRequest(asked.Study, parsed.GetValue(cohort));
            var roster = await client.PostAsync<WrittenRoster>("rosters", request, cancellation);
            var output = parsed.InvocationConfiguration.Output;
            foreach (var line in roster.Summary)
                output.WriteLine(EventDescriber.Plain(line));
            output.WriteLine($"Roster: {roster.File}");
        });
        return command;
    }
}
