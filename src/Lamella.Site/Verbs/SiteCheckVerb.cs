using System.CommandLine;
using static Lamella.Site.NumberText;

namespace Lamella.Site;

/// <summary>
/// <c>site check FOLDER STUDY --cohort NAME</c>: checks a study with the hospital's data; the coordinator gets only "no problems" or an
/// error code.
/// </summary>
internal static class SiteCheckVerb
{
    public static Command Create()
    {
        var (folder, study) = (SiteVerb.Folder(), SiteVerb.Study());
        var cohort = new Option<string>("--cohort") { Description = "The cohort for the check (see site cohort add).", Required = true };
        var quiet = new Option<bool>("--quiet") { Description = "Do not send the result to the coordinator." };
        var command = new Command("check", "Check a study with this hospital's data: columns, codes, counts, bags, disk and time. The "
            + "coordinator gets only an error code, unless the policy allows counts.") { folder, study, cohort, quiet };
        command.SetAction(async (parsed, cancellation) =>
        {
            var (place, output) = (parsed.GetRequiredValue(folder), parsed.InvocationConfiguration.Output);
            using var client = SiteVerb.Ask(place);
            var asked = SiteVerb.StudyNamed(await client.GetSiteAsync(cancellation), parsed.GetRequiredValue(study));
            output.WriteLine($"Study {asked.Name} ({Readable.Hash(asked.Study)}) on cohort '{parsed.GetRequiredValue(cohort)}'");
            var result = await client.PostAsync<StudyCheck>("checks",
                new CheckRequest(asked.Study, parsed.GetRequiredValue(cohort), !parsed.GetValue(quiet)), cancellation);
            var disk = DiskCheck.Judge(DiskCheck.GetFreeSiteBytes(place), result.Result.Bytes);
            var protocol = ProtocolEncoding.Decode(Encoding.UTF8.GetBytes(asked.Protocol));
            Show(protocol, result, disk, output);
            if (!parsed.GetValue(quiet) && StudyCheck.MayLeave(result.Code))
                output.WriteLine($"Sent to the coordinator: {(result.Code.Length == 0 ? "no problems" : result.Code)}"
                    + result.ReportedPatients switch
                    {
                        null => ", no numbers.",
                        0 => ".",
                        { } patients => $", {Number(patients)} training patients.",
                    });
            return result.Code.Length == 0 && result.PolicyObjection is null && disk.Verdict != HealthVerdict.Fail ? 0 : 1;
        });
        return command;
    }

    private static void Show(StudyProtocol protocol, StudyCheck result, HealthFinding disk, TextWriter output)
    {
        var found = result.Result;
        var isCrossValidated = protocol.Split is CrossValidation && found.Splits.Any(s => !s.Train.IsEmpty);
        if (isCrossValidated)
            output.WriteLine($"  patients: {Counts(found.Splits[0].Train)}; all train, and each is tested "
                + protocol.Texts.DescribeOwnTest());
        if (isCrossValidated && protocol.Split.ReadsMarks)
            output.WriteLine($"  test set: {Counts(found.Splits[0].Test)}; these further patients only test the released model");
        foreach (var split in isCrossValidated ? [] : found.Splits)
            output.WriteLine($"  seed {split.Seed}: train {Counts(split.Train)}; test {Counts(split.Test)}");
        foreach (var note in found.Splits.SelectMany(s => s.Notes).Distinct())
            output.WriteLine($"  {EventDescriber.Plain(note)}");
        if (found.Contract is { } contract)
            output.WriteLine($"  bags: {found.Dimension} features a tile, contract {Readable.Hash(contract)}");
        output.WriteLine(disk.Verdict == HealthVerdict.Fail ? $"  PROBLEM  {disk.Code}: {disk.Found}\n  {disk.Remedy}"
            : $"  disk: {disk.Found}");
        if (found is { StepSeconds: { } step, StudySeconds: { } all } && protocol.Plan.Methods.Any(method => method.TakesSteps))
            output.WriteLine($"  time: {step * 1000:0.#} ms a training step here, about "
                + $"{Words(TimeSpan.FromSeconds(all))} for all runs, without scoring");
        if (found.Leak is not null || (found.StepSeconds is not null && found.Faults.IsEmpty))
            ShowAudit(protocol, found, output);
        if (result.PolicyObjection is not null || !found.Splits.IsEmpty)
            output.WriteLine(result.PolicyObjection is { } against ? $"  policy: forbids this study: {EventDescriber.Plain(against)}"
                : "  policy: allows this study");
        if (result.Totals is { } totals)
            output.WriteLine($"  totals: {EventDescriber.Plain(totals)}");
        foreach (var warning in new[] { result.Warning, found.HeldOutWarning }.OfType<string>())
            output.WriteLine($"  WARNING  {warning}");
        foreach (var warning in found.SlideWarnings)
            output.WriteLine($"  WARNING  {EventDescriber.Plain(warning)}");
        foreach (var fault in found.Faults)
            output.WriteLine(EventDescriber.PlainLines($"  PROBLEM  {fault.Code}: {fault.Fault}\n  {fault.Remedy}"));
        if (found.Faults.IsEmpty)
            output.WriteLine("  data: no problems");
    }

    private static void ShowAudit(StudyProtocol protocol, CohortCheck found, TextWriter output)
    {
        if (AuditTexts.DescribeRebuilt(protocol, found.Leak) is { } rebuilt)
            output.WriteLine($"  updates: {rebuilt}");
        foreach (var (index, line) in AuditTexts.DescribeMembership(protocol, found.Membership, isOneHospital: true).Index())
            output.WriteLine(index == 0 ? $"  who took part: {line}" : $"    {line}");
        if (AuditTexts.DescribeOutcomes(found.Membership) is { } outcomes)
            output.WriteLine($"  outcomes: {outcomes}");
    }

    private static string Counts(ImmutableSortedDictionary<string, long> classes) =>
        classes.Count == 0 ? "none" : EventDescriber.Plain(
            $"{Number(classes.Values.Sum())} ({string.Join(", ", classes.Select(c => $"{c.Key}: {Number(c.Value)}"))})");

    private static string Words(TimeSpan time) =>
        time.TotalHours >= 2 ? $"{Number((long)Math.Ceiling(time.TotalHours))} hours" : time.TotalMinutes >= 2
            ? $"{Number((long)Math.Ceiling(time.TotalMinutes))} minutes" : $"{Number((long)Math.Ceiling(time.TotalSeconds))} s";
}
