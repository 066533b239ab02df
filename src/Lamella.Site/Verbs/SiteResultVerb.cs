using System.CommandLine;
using System.IO.Compression;

namespace Lamella.Site;

/// <summary><c>site result FOLDER STUDY</c>: shows a finished study's answers and the hospital's figures, and saves its files.</summary>
internal static class SiteResultVerb
{
    public static Command Create()
    {
        var (folder, study, json) = (SiteVerb.Folder(), SiteVerb.Study(), VerbJson.CreateOption());
        var to = new Option<string?>("--out") { Description = "Folder for the report and the passports; existing files are replaced." };
        var command = new Command("result", "Show what a finished study has found, for the consortium and for this hospital's patients.")
        {
            folder, study, to, json,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = SiteVerb.Ask(parsed.GetRequiredValue(folder));
            var (name, output) = (parsed.GetRequiredValue(study), parsed.InvocationConfiguration.Output);
            var result = await client.GetResultAsync(name, cancellation);
            if (parsed.GetValue(json))
                VerbJson.Write(result, output);
            else
                Write(result, output);
            if (parsed.GetValue(to) is { } place)
                await SaveAsync(client, name, result, place, parsed.GetValue(json) ? TextWriter.Null : output, cancellation);
        });
        return command;
    }

    private static void Write(HospitalResult result, TextWriter output)
    {
        foreach (var warning in result.Consortium!.Warnings)
            output.WriteLine(EventDescriber.Plain(warning));
        foreach (var answer in result.Consortium.Answers)
            WriteSection(answer.Question, answer.Sentences.Prepend(answer.Headline));
        WriteSection("On this hospital's patients, with 95 % intervals:",
            result.Own.Select(own => own.Describe()).DefaultIfEmpty(HospitalResult.NoFigures));

        void WriteSection(string heading, IEnumerable<string> lines) =>
            output.WriteLine(string.Join("\n  ", lines.Prepend(heading).Select(line => EventDescriber.Plain(line))));
    }

    /// <summary>Lays the files out as <c>study fetch</c> does.</summary>
    private static async Task SaveAsync(LocalClient client, string study, HospitalResult result, string folder, TextWriter output,
        CancellationToken cancellation)
    {
        await using (var report = await client.ReadReportFileAsync(study, ResultService.AllFiles, cancellation))
            await ZipFile.ExtractToDirectoryAsync(report, folder, overwriteFiles: true, cancellation);
        output.WriteLine($"Report: {Path.Combine(folder, result.IsRetired ? RetiredResults.FileName : ReportWriter.FileName)}");
        var models = result.Models;
        var places = models.Take(1).Select(model => (model, folder))
            .Concat(models.Count > 1 ? models.Select(model => (model, Path.Combine(folder, StudyFiles.ByModelName, model))) : []);
        foreach (var (model, results) in places)
        {
            var place = Path.Combine(results, ResultsPassport.FolderName);
            await using var passport = await client.ReadPassportAsync(study, model, cancellation);
            PassportFolder.Clear(place);
            await ZipFile.ExtractToDirectoryAsync(passport, place, overwriteFiles: true, cancellation);
            output.WriteLine($"Model: {place}");
        }
    }
}
