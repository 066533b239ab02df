using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary><c>study fetch STUDY --at FOLDER --out FOLDER</c>: downloads ledger and models, and writes the report.</summary>
internal static class StudyFetchVerb
{
    public static Command Create()
    {
        var (study, at) = (StudyVerbOptions.Study(), StudyVerbOptions.Coordinator());
        var output =
            new Option<string>("--out") { Description = "Folder for the files; replaces those of an earlier download.", Required = true };
        var command = new Command("fetch",
            "Download a study's ledger and models, and write its results and report.") { study, at, output };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = StudyVerbOptions.CreateClient(parsed.GetRequiredValue(at));
            var folder = Path.GetFullPath(parsed.GetRequiredValue(output));
            var view = await client.GetStudyAsync(parsed.GetRequiredValue(study), cancellation);
            var (report, models, refusal) = await StudyDownload.FetchAsync(client, view, folder, cancellation);
            var text = parsed.InvocationConfiguration.Output;
            foreach (var (file, sha256) in models)
                text.WriteLine($"Model: {file}  {sha256}");
            if (refusal is not null)
                text.WriteLine(refusal);
            var ledger = Path.Combine(folder, StudyDownload.Ledger);
            text.WriteLine($"Ledger: {ledger}  (check it: ./lamella ledger verify {ShellWord.Quote(ledger)})");
            DescribePassport(text, Path.Combine(folder, StudyDownload.Passport));
            if (view.Retired is { } notice)
            {
                text.WriteLine($"Status, approvals and signed scores: {report}");
                text.WriteLine(notice);
                return;
            }

            text.WriteLine($"Report: {report}");
            text.WriteLine(SharingNote.PointTo(folder));
            if (ResultsFile.Read<ReportFindings>(Path.Combine(folder, ReportFindings.FileName)).Update?.Answer is { } update)
                text.WriteLine($"{update.Question} {update.Headline} {update.Sentences[0]}");
            if (!view.IsOver)
                text.WriteLine($"The study has not ended ({StatusText.Of(view.Status)}). Repeat the command when it has.");
            else if (view.Sites.Any(s => s.ScoresDue > 0))
                text.WriteLine("Some scores are missing "
                    + $"({string.Join(", ", view.Sites.Where(s => s.ScoresDue > 0).Select(s => s.Site))}). Repeat the command later.");
        });
        return command;
    }

    private static void DescribePassport(TextWriter text, string folder)
    {
        if (!Directory.Exists(folder))
            return;
        text.WriteLine($"Model with its passport: {folder}");
        if (FileAudiences.WarnOfModel(PassportFolder.Open(folder).ReadProtocol(), isSimulated: false) is { } warning)
            text.WriteLine(warning);
    }
}
