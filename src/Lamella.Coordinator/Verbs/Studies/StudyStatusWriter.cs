namespace Lamella.Coordinator;

/// <summary>Writes a study's status as text.</summary>
internal static class StudyStatusWriter
{
    public static void Write(StudyView study, TextWriter output)
    {
        var approvals = study.Status is StudyStatus.Approved
            ? $" by {study.Sites.Count(s => s.WhyNot is null)} of {Readable.Counted(study.Sites.Count, "hospital")}, not started" : "";
        output.WriteLine($"Study {study.Name} ({Readable.Hash(study.Study)}): {StatusText.Of(study.Status)}{approvals}. "
            + $"Proposed by {EventDescriber.Plain(study.By)}. Purpose: {EventDescriber.Plain(study.Purpose)}");
        if (study.Retired is { } notice)
            output.WriteLine($"  {notice}");
        foreach (var wait in study.Waits)
            output.WriteLine($"  {wait.Describe()} {wait.AdviseWithCommand(CommandName.Current)}");
        if (study.TissueRefusals.Count > 0)
            output.WriteLine($"  These hospitals cannot answer the tissue review: {string.Join(", ", study.TissueRefusals)}.");
        WriteRequests(study, output);
        if (study.Runs.Any(r => r.Rounds > 0))
            output.WriteLine($"  {study.Disclosure}");
        if (study is { IsOver: false, Attempt: { } attempt })
            output.WriteLine($"  {EventDescriber.Plain(attempt)}");
        if (study.Warning is { } warning)
            output.WriteLine($"  WARNING: {EventDescriber.Plain(warning)}");
        var width = study.Sites.Max(s => s.Site.Length);
        foreach (var site in study.Sites)
            output.WriteLine(
                $"  {site.Site.PadRight(width)}  {(site.IsConnected ? "connected    " : "not connected")}  {Describe(site)}");
        foreach (var run in study.Runs)
            output.WriteLine($"  {Line(run)}");
    }

    public static string Line(RunView run)
    {
        var loss = run.Loss is { } value ? $", loss {value:0.0000}" : "";
        var round = run.Rounds > 0 ? $", round {run.Round} of {run.Rounds}" : "";
        var why = run.Waiting.Length > 0 ? $"  ({EventDescriber.Plain(run.Waiting)})" : "";
        return $"{run.Strategy}, seed {run.Seed}: {StatusText.Of(run.Status)}{round}{loss}{why}";
    }

    /// <summary>Describes what a site does, or why it does not take part.</summary>
    public static string Describe(StudySiteView site) => site switch
    {
        { AwaitsAdmission: true, IsConnected: false } => "has joined, and waits for the coordinator's administrator to admit it",
        { RequestedChange: not null } => "has asked for a change",
        { WhyNot: { } why } => why,
        { Failure: { } code } => $"its last work failed: {EventDescriber.Plain(code)}; the hospital's log says more",
        { LeftOut: { } why } => why,
        { Work: { Round: < 0 } work } => $"{work.Strategy}, seed {work.Seed}: preparing",
        { Work: { Steps: 0 } work } => $"{work.Strategy}, seed {work.Seed}, round {work.Round}",
        { Work: { } work } => $"{work.Strategy}, seed {work.Seed}, round {work.Round}: step {work.Step} of {work.Steps}",
        { ScoresDue: > 0 } => $"approved; {site.ScoresDue} models to score",
        _ => "approved",
    };

    private static void WriteRequests(StudyView study, TextWriter output)
    {
        var asking = study.ListAskingSites();
        foreach (var site in asking)
            output.WriteLine($"  CHANGE REQUESTED by {site.Site}: {EventDescriber.Plain(site.RequestedChange!)}");
        if (asking.Count > 0)
            output.WriteLine("  Edit the protocol, give it another short name, and send it with 'study propose'. Then cancel this study.");
    }
}
