using System.CommandLine;

namespace Lamella.Site;

/// <summary>
/// <c>site review FOLDER STUDY --cohort NAME --out DIR</c>: writes the hospital's own dossier of a study, and prints its hash for the
/// approval.
/// </summary>
internal static class SiteReviewVerb
{
    public static Command Create()
    {
        var (folder, study) = (SiteVerb.Folder(), SiteVerb.Study());
        var cohort = new Option<string>("--cohort") { Description = "The cohort for the study (see site cohort add).", Required = true };
        var output = new Option<string>("--out")
        {
            Description = $"Folder for {DossierWriter.PageName} and {DossierWriter.DocumentName}; replaces older ones.",
            Required = true
        };
        var command = new Command("review", "Write the dossier of a study with this hospital's cohort, number of patients and policy, and "
            + "print its hash for the approval.") { folder, study, cohort, output };
        command.SetAction(async (parsed, cancellation) =>
        {
            var place = parsed.GetRequiredValue(folder);
            using var client = SiteVerb.Ask(place);
            var status = await client.GetSiteAsync(cancellation);
            var asked = SiteVerb.StudyNamed(status, parsed.GetRequiredValue(study));
            var dossier = await client.PostAsync<SiteDossier>("dossiers", new ReviewRequest(asked.Study, parsed.GetRequiredValue(cohort)),
                cancellation);
            var files = dossier.Write(parsed.GetRequiredValue(output), TimeProvider.System.GetUtcNow());
            Print(dossier, files, place, parsed.InvocationConfiguration.Output);
            SiteVerb.WarnOfLostRecords(status, parsed.InvocationConfiguration.Output);
        });
        return command;
    }

    private static void Print(SiteDossier dossier, (string Page, string Document) files, string place, TextWriter output)
    {
        var (review, obstacles) = (dossier.Review, dossier.ListObstacles().ToList());
        output.WriteLine(review.Hash);
        BriefWriter.Write(dossier.GetBrief(), output);
        output.WriteLine($"Read {files.Page} (as data: {files.Document}).");
        output.WriteLine($"To list the patients and slides: ./lamella site roster {ShellWord.Quote(place)} {dossier.Study.Name} "
            + $"--cohort {review.Cohort}");
        foreach (var line in obstacles)
            output.WriteLine(EventDescriber.Plain(line));
        if (dossier.GetWarning() is { } warning)
            output.WriteLine($"WARNING: {warning}");
        if (obstacles.Count == 0)
            output.WriteLine($"To approve exactly this: ./lamella site approve {ShellWord.Quote(place)} {dossier.Study.Name} --cohort "
                + $"{review.Cohort} --by NAME --role ROLE --yes --dossier {review.Hash}"
                + string.Concat(dossier.ListForbiddenMetrics().Select(metric => $" --without {metric}")));
        if (obstacles.Count == 0 && dossier.OffersOwnModel())
            output.WriteLine($"To let the other hospitals test this hospital's own model, add {SiteApproveVerb.OwnModelOption}.");
    }
}
