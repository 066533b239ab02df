namespace Lamella.Evidence;

/// <summary>Writes the main results of studies as a table for terminals and pipes, at most 100 columns wide.</summary>
internal static class ResultText
{
    /// <summary>Writes the result of each arm, then the answer of a study that trains models.</summary>
    public static void Write(TextWriter output, StudyProtocol protocol, StudyComparisons study) =>
        Write(output, protocol, FindingsReader.ReadMain(protocol, ComparisonsImport.Read(study)));

    /// <summary>Writes studies side by side, three at a time.</summary>
    /// <param name="studies">Names, as short as possible, and results.</param>
    public static void Write(TextWriter output, IReadOnlyList<(string Name, StudyComparisons Study)> studies)
    {
        var columns = studies.Select(column => (column.Name, ComparisonsImport.Read(column.Study)));
        Write(output, [.. columns], study => VerdictText.GetKind(study.OverOwn));
    }

    /// <summary>Writes studies side by side, each with the answer of its report.</summary>
    internal static void Write(TextWriter output, IReadOnlyList<ReportFindings> studies)
    {
        var columns = studies.Select((findings, i) => ($"[{i + 1}]", findings.AllFigures));
        Write(output, [.. columns], study => studies.First(findings => findings.AllFigures == study).Together.Verdict);
    }

    private static void Write(TextWriter output, IReadOnlyList<(string Name, ModelFigures Study)> studies,
        Func<ModelFigures, VerdictKind?> getVerdict)
    {
        var terminal = new TerminalTable(output);
        foreach (var columns in studies.Chunk(TerminalTable.MaxCells))
        {
            new ResultTables(terminal).WriteArms(columns);
            foreach (var (name, study) in columns.Where(column => column.Study.LeakWarning is not null))
                terminal.WriteParagraph(columns.Length > 1 ? $"{name} {study.LeakWarning}" : study.LeakWarning!);
            terminal.WriteRow("verdict", columns.Select(column => NameVerdict(getVerdict(column.Study))));
            terminal.WriteLine();
        }
    }

    /// <summary>Writes the findings in short: the headline of each answer, with the figures behind it.</summary>
    internal static void Write(TextWriter output, StudyProtocol protocol, ReportFindings findings)
    {
        var terminal = new TerminalTable(output);
        if (findings.Accuracy is not null)
        {
            terminal.WriteParagraph($"{findings.Accuracy.Headline} {findings.Figures.FindAbsence(FigureKind.Overall)}".TrimEnd());
            terminal.WriteLine();
        }

        if (findings.Source == FigureSource.Totals)
            new ResultTables(terminal).WriteTotals(protocol, findings);
        else
            new ResultTables(terminal).WriteModels(protocol, findings.AllFigures);

        var comparisons = findings.GetSetting(protocol).Comparisons;
        if (!comparisons.IsEmpty)
            terminal.WriteLine();
        if (comparisons.Contains(Comparison.OwnModels))
            WriteTogether(terminal, protocol, findings);
        if (comparisons.Contains(Comparison.ClinicalData))
            WriteSlides(terminal, protocol, findings);

        if (findings.Tissue is { Effects.IsEmpty: false } tissue)
            terminal.WriteParagraph(string.Join(' ', tissue.Answer.Sentences.Prepend(tissue.Answer.Headline)));
        if (findings.SampleSize is { } size)
            terminal.WriteParagraph(size.Answer.Headline);

        // Whoever runs the command knows its origin, and has seen the doubts about the data before the training.
        foreach (var warning in findings.Warnings.Where(warning => warning.Kind is not (WarningKind.Origin or WarningKind.Data)))
            terminal.WriteParagraph(warning.Text);
    }

    private static void WriteTogether(TerminalTable terminal, StudyProtocol protocol, ReportFindings findings)
    {
        var text = findings.Together.Headline + DescribeDifference(protocol, findings, FigureKind.MinusOwnModels);
        var difference = findings.AllFigures.OverOwn;
        if (difference is not null && VerdictText.FindObstacle(protocol, difference) is { } obstacle)
            text += $" {obstacle}";

        terminal.WriteParagraph(text);
        if (OwnModelComparer.GetBlockingReason(protocol) is { } reason)
            terminal.WriteParagraph(reason);
    }

    private static void WriteSlides(TerminalTable terminal, StudyProtocol protocol, ReportFindings findings)
    {
        if (findings.Slides is null)
            return;

        if (protocol.Texts.Findings.SummariseSlides(findings) is { } effect)
            terminal.WriteParagraph($"{findings.Slides.Headline} {effect}");
        else
            terminal.WriteParagraph(findings.Slides.Headline + DescribeDifference(protocol, findings, FigureKind.MinusClinicalModel));
    }

    /// <summary>Gets a difference from the totals as a sentence after a space. Other studies have theirs in the tables.</summary>
    private static string DescribeDifference(StudyProtocol protocol, ReportFindings findings, FigureKind kind)
    {
        if (findings.Source != FigureSource.Totals || findings.Figures.Find(kind) is not { } figure)
            return "";

        var range = ReportFormat.Range(figure.Low, figure.High, signed: true);
        var difference = $"{ReportFormat.Difference(figure.Value)} ({ReportFormat.Level(figure.Level)} interval {range})";
        var hospitals = new HospitalShare(figure.Hospitals, protocol);
        return $" Difference: {difference}, within {hospitals.WithPatients(figure.Patients, protocol)}.";
    }

    private static string NameVerdict(VerdictKind? verdict) => JsonNamingPolicy.KebabCaseLower.ConvertName($"{verdict}").Replace('-', ' ');
}
