using System.CommandLine;

namespace Lamella.Site;

/// <summary>
/// <c>site roll-call FOLDER [--confirm WORDS --by NAME]</c>: lists the members and their twelve words, or confirms their keys; the site
/// may be stopped.
/// </summary>
internal static class SiteRollCallVerb
{
    private const int WordsPerLine = 4;

    public static Command Create()
    {
        var folder = SiteVerb.Folder();
        var confirm = new Option<string>("--confirm") { Description = "The twelve words that a hospital read aloud, in quotes." };
        var by = new Option<string>("--by") { Description = "Your name, with --confirm; stored at this site." };
        var json = VerbJson.CreateOption();
        var command = new Command("roll-call",
            "List the federation's members, and confirm their keys by comparing twelve words with the other hospitals.")
        {
            folder, confirm, by, json,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var (place, output) = (parsed.GetRequiredValue(folder), parsed.InvocationConfiguration.Output);
            var request = new RollCallRequest(parsed.GetValue(confirm), parsed.GetValue(by));
            var call = await SiteVerb.DoAsync(place, "roll-calls", request,
                (SiteRollCalls calls) => calls.CallAsync(request, Environment.UserName), cancellation);
            if (parsed.GetValue(json))
            {
                VerbJson.Write(call, output);
                return;
            }

            ShowMembers(call, output);
            ShowWords(call, output);
            ShowNextSteps(call, place, output);
        });
        return command;
    }

    private static void ShowMembers(RollCall call, TextWriter output)
    {
        output.WriteLine($"Members of {EventDescriber.Plain(call.Federation)}:");
        var width = call.Members.Max(m => m.Site.Value.Length);
        foreach (var (site, _, status) in call.Members)
            output.WriteLine($"  {site.Value.PadRight(width)}  {Describe(status)}{(site == call.Site ? " (this site)" : "")}");
        if (call.LastConfirmation is { } last)
            output.WriteLine(EventDescriber.Plain(string.Create(CultureInfo.InvariantCulture,
                $"Last confirmed by {last.By} (account {last.Account}) on {last.At.UtcDateTime:d MMM yyyy, HH:mm} UTC.")));
    }

    private static void ShowWords(RollCall call, TextWriter output)
    {
        output.WriteLine();
        output.WriteLine("The twelve words:");
        foreach (var line in call.Words.Split(' ').Chunk(WordsPerLine))
            output.WriteLine($"  {string.Join(' ', line)}");
        output.WriteLine();
    }

    private static void ShowNextSteps(RollCall call, string folder, TextWriter output)
    {
        if (call.Members.All(m => m.Status == KeyStatus.Confirmed))
        {
            output.WriteLine("All members are confirmed. Repeat the roll call when a hospital joins or has a new key.");
            return;
        }

        output.WriteLine("At a meeting of the hospitals:");
        output.WriteLine("1. Check that each listed member is a hospital that you know, and is present. Otherwise stop.");
        output.WriteLine("2. One hospital reads its words aloud. Each other hospital says whether its own are the same.");
        output.WriteLine("3. If all agree, enter the words that were read aloud. Never accept words from the coordinator.");
        output.WriteLine($"   ./lamella site roll-call {ShellWord.Quote(folder)} --confirm \"TWELVE WORDS\" --by NAME");
    }

    public static string Describe(KeyStatus status) => status switch
    {
        KeyStatus.Confirmed => "confirmed",
        KeyStatus.KeyChanged => "key changed since confirmation",
        _ => "not confirmed",
    };
}
