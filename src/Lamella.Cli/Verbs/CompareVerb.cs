namespace Lamella.Cli;

/// <summary><c>compare OUT1 OUT2 ...</c>: compares the results and protocols of finished studies.</summary>
internal static class CompareVerb
{
    private const int MaxValueLength = 40;

    /// <summary>A longer value, such as an encoder's reference features, is cut.</summary>
    private const int MaxLineLength = 160;

    public static Command Create()
    {
        var folders = new Argument<string[]>("folders")
        {
            Description = "Folders of finished studies or pilots. One pilot lists all studies of its project.",
            Arity = ArgumentArity.OneOrMore,
        };
        var command = new Command("compare", "Compare finished studies and their protocols.") { folders };
        command.SetAction(parsed => Write(parsed.GetRequiredValue(folders), parsed.InvocationConfiguration.Output));
        return command;
    }

    private static void Write(string[] folders, TextWriter output)
    {
        if (folders is [var only] && PilotProject.FindStudy(only) is { IsFinished: true } pilot)
        {
            new StudyTable(pilot.Project).Write(output);
            return;
        }

        folders = Array.ConvertAll(folders, ResultsPassport.FindResults);
        if (folders.Length < 2)
            throw new LamellaException(ErrorCodes.UsageWrong, "Only one folder is given.",
                "Give two folders or more.");
        if (Array.Find(folders, HasOnlyRetiredResults) is { } retired)
        {
            throw new LamellaException(ErrorCodes.FileMissing, $"'{retired}' has a retired study, which gets no new report.",
                "Give the folder into which it was fetched before the upgrade.");
        }

        var finished = Array.ConvertAll(folders, folder => StudyFiles.Read(folder) ?? throw (Directory.Exists(folder)
            ? new LamellaException(ErrorCodes.FileMissing, $"'{folder}' has no finished study.",
                "Repeat the command that wrote the folder; it finishes the study, or adds what is missing.")
            : new LamellaException(ErrorCodes.FileMissing, $"The folder '{folder}' does not exist.", "Check the path.")));
        var protocols = Array.ConvertAll(folders, folder => ResultsProtocol.Read(folder));
        var findings = folders.Zip(protocols, ReportFindings.Read).ToList();
        var studies = findings.Select(study => study.AllFigures).ToArray();
        if (Array.Find(studies, s => s.Metric != studies[0].Metric) is { } other)
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"'{folders[0]}' is measured by {studies[0].Metric}, '{folders[Array.IndexOf(studies, other)]}' by {other.Metric}.",
                "Their difference means nothing. Compare studies with the same metric.");

        for (var i = 0; i < folders.Length; i++)
            output.WriteLine($"[{i + 1}] {folders[i]}");
        output.WriteLine();
        var compared = folders.Select((folder, i) => ComparedStudy.Read($"[{i + 1}]", folder, protocols[i])).ToList();
        WriteLikeModels(new TerminalTable(output), compared);

        // The table of arms is about each study's primary model, so it needs these to be alike. On one computer, all arms are one.
        if (compared.DistinctBy(study => study.Primary.Kind).Count() == 1 && !findings.TrueForAll(study => study.IsLocal))
            ResultText.Write(output, findings);
        var differences = ProtocolDifferences.List(protocols)
            .ConvertAll(found => (found.Key, Values: found.Values.Select(value => value?.ToJsonString() ?? "not set")));
        var seeds = Array.ConvertAll(finished, f => string.Join(", ", f.Results.Runs.Select(r => r.Seed).Distinct().Order()));
        if (seeds.Distinct().Count() > 1)
            output.WriteLine($"The studies ran with other seeds, and may have tested other patients: {string.Join(" | ", seeds)}");
        if (studies.Select(s => s.Model).Distinct().Count() > 1)
            output.WriteLine($"The primary models differ: {string.Join(" | ", studies.Select(s => s.Model ?? "the only one"))}");
        output.WriteLine(differences.Count == 0 ? "The protocols are the same." : "Differences between the protocols:");
        foreach (var (key, values) in differences)
        {
            var all = values.ToList();
            if (all.TrueForAll(v => v.Length <= MaxValueLength))
                output.WriteLine($"  {key}: {string.Join(" | ", all)}");
            else
                output.WriteLine($"  {key}:\n{string.Join('\n', all.Select((v, i) => $"    [{i + 1}] {Cut(v)}"))}");
        }
    }

    private static string Cut(string value) => value.Length <= MaxLineLength ? value : $"{value[..MaxLineLength]} ...";

    private static void WriteLikeModels(TerminalTable terminal, List<ComparedStudy> studies)
    {
        foreach (var like in LikeModels.Compare(studies))
        {
            terminal.WriteLine($"{like.Heading}:");
            foreach (var row in like.Rows)
                terminal.WriteLine($"  {row.Study.Name} {row.DescribeValue()}   {row.DescribeBasis()}".TrimEnd());
            foreach (var row in like.Rows.Where(row => like.Describe(row).Length > 0))
                terminal.WriteParagraph($"{row.Study.Name}: {like.Describe(row)}");
            terminal.WriteLine();
        }

        terminal.WriteParagraph(StudyDifference.Method);
        terminal.WriteLine();
    }

    private static bool HasOnlyRetiredResults(string folder) =>
        File.Exists(Path.Combine(folder, RetiredResults.FileName)) && StudyFiles.Read(folder) is null;
}
