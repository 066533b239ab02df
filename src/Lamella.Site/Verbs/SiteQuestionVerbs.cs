using System.CommandLine;
using static Lamella.Evidence.EventDescriber;

namespace Lamella.Site;

/// <summary><c>site questions</c> and <c>site answer</c>: tell a researcher how many patients the hospital would have.</summary>
internal static class SiteQuestionVerbs
{
    public static Command CreateList()
    {
        var (folder, json) = (SiteVerb.Folder(), VerbJson.CreateOption());
        var command = new Command("questions", "List researchers' questions about the number of patients.") { folder, json };
        command.SetAction(async (parsed, cancellation) =>
        {
            var (place, output) = (parsed.GetRequiredValue(folder), parsed.InvocationConfiguration.Output);
            using var client = SiteVerb.Ask(place);
            var all = await client.ListSiteQuestionsAsync(cancellation);
            if (parsed.GetValue(json))
                VerbJson.Write(all, output);
            else
                output.WriteLine(string.Join('\n',
                    all.SelectMany(asked => Describe(asked, place)).DefaultIfEmpty("No question has arrived.")));
        });
        return command;
    }

    public static Command CreateAnswer()
    {
        var folder = SiteVerb.Folder();
        var name = new Argument<string>("question") { Description = "The question's short name, or the first digits of its hash." };
        var cohort = new Option<string?>("--cohort") { Description = "The cohort to count (see site cohort add)." };
        var pilot = new Option<string?>("--pilot") { Description = "In place of --cohort: the folder of the question's pilot." };
        var by = new Option<string>("--by") { Description = "Your name; stored in the ledger.", Required = true };
        var decline = new Option<string?>("--decline") { Description = "Decline the question, for this reason; stored in the ledger." };
        var again = new Option<bool>("--again") { Description = "Count again in place of a stored answer. This spends the budget again." };
        var yes = new Option<bool>("--yes") { Description = "Send without a confirmation." };
        var command = new Command("answer", "Answer a question with noisy counts of patients.")
        {
            folder, name, cohort, pilot, by, decline, again, yes,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            if (parsed.GetValue(pilot) is not null && parsed.GetValue(cohort) is not null)
                throw new LamellaException(ErrorCodes.UsageWrong, "--pilot and --cohort both name the data.", "Leave out one of them.");

            var output = parsed.InvocationConfiguration.Output;
            using var client = SiteVerb.Ask(parsed.GetRequiredValue(folder));
            var asked = await client.GetSiteQuestionAsync(parsed.GetRequiredValue(name), cancellation);
            var reply = new QuestionReply(asked.Hash, parsed.GetRequiredValue(by), Reason: parsed.GetValue(decline));
            if (reply.Reason is null && asked.Stored is { } stored && !parsed.GetValue(again))
            {
                Show($"This hospital's stored answer of {asked.StoredAt:d MMM yyyy}, with its noise:", stored,
                    "It spends no further budget. For new data, add --again.");
                if (asked.Answer?.Counts is not null)
                    return 0;
            }
            else if (reply.Reason is null)
            {
                if (asked.Change is { } change)
                    output.WriteLine(change);
                var chosen = parsed.GetValue(cohort) ?? asked.EarlierCohort;
                if (parsed.GetValue(pilot) is { } path)
                {
                    chosen = await AddPilotAsync(client, asked, parsed.GetRequiredValue(folder), Path.GetFullPath(path), cancellation);
                    output.WriteLine($"The pilot is now a cohort. To approve the study with it, give: --cohort {chosen}");
                }

                var found = await CountAsync(client, asked, parsed.GetRequiredValue(folder), chosen, cancellation);
                reply = reply with { Cohort = found.Cohort };
                Show("The exact counts, which stay at the hospital:", found.Counts, QuestionWords.Protection);
                if (found.Warning is { } warning)
                    output.WriteLine(Plain($"Warning: {warning}"));
                SiteVerb.WarnOfLostRecords(await client.GetSiteAsync(cancellation), output);
            }

            var isConfirmed = reply.Reason is not null || parsed.GetValue(yes) || SiteVerb.Confirms("Send the answer?", output);
            output.WriteLine(!isConfirmed ? "Nothing was sent. To send the answer, add --yes."
                : reply.Describe(isSent: await client.ReplyAsync(reply, cancellation)));
            return isConfirmed ? 0 : 1;

            void Show(string heading, QuestionCounts counts, string remark) =>
                output.WriteLine($"{heading}\n{PlainFacts(QuestionWords.Describe(asked.Question, counts))}\n{remark}");
        });
        return command;
    }

    private static async Task<string> AddPilotAsync(LocalClient client, SiteQuestion asked, string folder, string pilot,
        CancellationToken cancellation)
    {
        var site = await client.GetSiteAsync(cancellation);
        var request = PilotCohort.Prepare(pilot, asked, new SiteId(site.Site), PilotCohort.ListRoots(pilot), SiteVerb.Open(folder));
        _ = await client.PostAsync<AddedCohort>("cohorts", request, cancellation);
        return request.Name;
    }

    private static async Task<CountedCohort> CountAsync(LocalClient client, SiteQuestion asked, string folder, string? name,
        CancellationToken cancellation)
    {
        var cohorts = new CohortStore(SiteVerb.Open(folder)).List();
        var cohort = cohorts.FirstOrDefault(c => c.Name == name) ?? throw new LamellaException(ErrorCodes.UsageWrong,
            "The answer needs one of this hospital's cohorts.",
            cohorts.Count > 0 ? $"Add --cohort with one of: {string.Join(", ", cohorts.Select(c => c.Name))}."
                : $"Give --pilot FOLDER, or add one: ./lamella site cohort add {ShellWord.Quote(folder)} all --map MAP");
        try
        {
            return await client.CountAsync(new ReviewRequest(asked.Hash, cohort.Name), cancellation);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.ColumnUnknown)
        {
            throw new LamellaException(fault.Code, fault.Fault, $"{fault.Remedy} For a variable that the hospital has not recorded, write "
                + $"'absent: [VARIABLE]'. Do this in a copy of {cohort.MapFile}, and add that as a new cohort.", fault);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.ContractMismatch && asked.Question.DeclaredContract is not null)
        {
            throw new LamellaException(fault.Code, $"{fault.Fault} Nothing was sent.",
                $"{fault.Remedy}\nAfter a change, add the cohort again: {DescribeAdding(cohort, folder)}", fault);
        }
    }

    private static string DescribeAdding(SiteCohort cohort, string folder)
    {
        var command = $"./lamella site cohort add {ShellWord.Quote(folder)} {cohort.Name} --map {ShellWord.Quote(cohort.MapFile)}";
        command += $" --data {ShellWord.Quote(cohort.Folder)}";
        if (cohort.Table is { } table)
            command += $" --table {ShellWord.Quote(table)}";
        if (cohort.Store is { } store)
            command += $" --store {ShellWord.Quote(store)}";
        return command;
    }

    private static IEnumerable<string> Describe(SiteQuestion asked, string folder)
    {
        var hash = Readable.Hash(asked.Hash);
        yield return Plain(
            $"Question {asked.Question.Study} ({hash}): {asked.Standing}. Asked by {asked.AskedBy}. Purpose: {asked.Purpose}");
        if (asked.Answer is not null)
            yield break;
        yield return PlainFacts(QuestionWords.Describe(asked.Question));
        foreach (var line in PatientLines.Dictionary(asked.Question.Dictionary))
            yield return Plain($"  {line}");
        if (asked.Question.DeclaredContract is { } declared)
            yield return Plain($"  If your features were made so, your map needs: {MapWriter.Declare(declared.ToFeatureContract())}");
        yield return asked.Against is { } against ? Plain($"  This hospital's policy forbids an answer: {against}")
            : $"  Answer it: ./lamella site answer {ShellWord.Quote(folder)} {hash} --cohort NAME --by NAME";
    }
}
