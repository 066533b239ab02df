using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary><c>coordinator status FOLDER</c>: shows sites, studies and problems.</summary>
internal static class CoordinatorStatusVerb
{
    public static Command Create()
    {
        var folder = CoordinatorVerb.Folder();
        var json = VerbJson.CreateOption();
        var command = new Command("status", "Show sites, studies and problems.") { folder, json };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = CoordinatorVerb.CreateClient(parsed.GetRequiredValue(folder));
            var view = await client.GetFederationAsync(cancellation);
            if (parsed.GetValue(json))
                VerbJson.Write(view, parsed.InvocationConfiguration.Output);
            else
                Show(view, ShellWord.Quote(parsed.GetRequiredValue(folder)), parsed.InvocationConfiguration.Output);
        });
        return command;
    }

    private static void Show(FederationView view, string folder, TextWriter output)
    {
        output.WriteLine($"Federation '{view.Federation}', sites connect to {view.Address}; ledger entries: {view.Entries}.");
        foreach (var problem in view.Health.Where(f => f.Verdict is HealthVerdict.Warn or HealthVerdict.Fail))
            output.WriteLine(TerminalAlert.In(output,
                $"{(problem.Verdict == HealthVerdict.Fail ? "PROBLEM" : "WARNING")}  {problem.Check}: {problem.Describe()}"));
        output.WriteLine();
        var width = view.Sites.Select(s => s.Site.Length).Concat(view.Invited.Concat(view.Waiting).Select(i => i.Length))
            .DefaultIfEmpty(0).Max();
        foreach (var site in view.Sites)
        {
            var state = site.Removal is { } removal ? $"revoked: {removal}"
                : site.Suspicion ?? (site.IsConnected ? "connected" : "not connected");
            output.WriteLine($"  {site.Site.PadRight(width)}  {state}"
                + (site.LastRefusal is { } refusal ? TerminalAlert.In(output, $"; REFUSED {refusal}") : ""));
            output.WriteLine($"  {"".PadRight(width)}  {site.Words}");
        }

        foreach (var site in view.Waiting)
            output.WriteLine($"  {site.PadRight(width)}  waits for admission: ask for its six words by telephone, then run ./lamella "
                + $"coordinator admit {folder} {site}");
        foreach (var site in view.Invited)
            output.WriteLine($"  {site.PadRight(width)}  invited, not joined yet");
        if (view.Sites.Count + view.Invited.Count + view.Waiting.Count == 0)
            output.WriteLine($"  No sites yet. Invite one: ./lamella coordinator invite {folder} SITE");
        foreach (var study in view.Studies)
        {
            output.WriteLine();
            StudyStatusWriter.Write(study, output);
        }
    }
}
