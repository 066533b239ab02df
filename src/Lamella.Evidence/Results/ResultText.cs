namespace Lamella.Evidence;

/// <summary>Writes the main results of studies as a table for terminals and pipes, at most 100 columns wide.</summary>
internal static class ResultText
{
    /// <summary>Writes studies side by side, three at a time, each with the answer of its report.</summary>
    public static void Write(TextWriter output, IReadOnlyList<ReportFindings> studies)
    {
        var terminal = new TerminalTable(output);
        var named = studies.Select((findings, i) => (Name: $"[{i + 1}]", Findings: findings));
        foreach (var columns in named.Chunk(TerminalTable.MaxCells))
        {
            new ResultTables(terminal).WriteArms([.. columns.Select(column => (column.Name, column.Findings.AllFigures))]);
            foreach (var (name, findings) in columns)
            {
                if (findings.AllFigures.LeakWarning is { } leak)
                    terminal.WriteParagraph(columns.Length > 1 ? $"{name} {leak}" : leak);
            }

            terminal.WriteRow("verdict", columns.Select(column => NameVerdict(column.Findings.Together.Verdict)));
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

        var view = new ReportView(protocol, findings);
        new ResultTables(terminal).WriteTotals(view);

        if (!protocol.IsEvaluation)
            terminal.WriteLine();
        if (!protocol.IsEvaluation && !view.IsOneCohort)
            WriteTogether(terminal, view);
        if (findings.Slides is { } slides && (!protocol.IsEvaluation || protocol.IsPrivate))
            terminal.WriteParagraph($"{slides.Headline} {new SlidesAnswer(view).Summarise()}".TrimEnd());
        if (findings.Rival is { } rival)
            terminal.WriteParagraph(string.Join(' ', [rival.Question, rival.Headline, .. rival.Sentences]));

        if (findings.Tissue is { Effects.IsEmpty: false } tissue)
            terminal.WriteParagraph(string.Join(' ', tissue.Answer.Sentences.Prepend(tissue.Answer.Headline)));
        if (findings.SampleSize is { } size)
            terminal.WriteParagraph(size.Answer.Headline);

        // Whoever runs the command knows its origin, and has seen the doubts about the data before the training.
        foreach (var warning in findings.Warnings.Where(warning => warning.Kind is not (WarningKind.Origin or WarningKind.Data)))
            terminal.WriteParagraph(warning.Text);
    }

    private static void WriteTogether(TerminalTable terminal, ReportView view)
    {
        var text = view.Findings.Together.Headline;
        if (view.Figures.OverOwn is { Value: not null } difference)
        {
            var patients = new HospitalShare(difference.Hospitals, view).WithPatients(difference.Patients, view.Protocol);
            var advice = difference.IsUnfinished ? $" {TrainingAdvice.ForUnfinished(view.Study, difference)}" : "";
            text += $" Difference: {ReportFormat.DifferenceWithInterval(difference)}, within {patients}.{advice}";
        }

        terminal.WriteParagraph(text);
        if (view.Findings.Elsewhere is { Verdict: not VerdictKind.Unknown } elsewhere)
            terminal.WriteParagraph($"{elsewhere.Sentences[0]} {elsewhere.Headline}");

        if (TalliedComparer.GetBlockingReason(view.Protocol) is { } reason)
            terminal.WriteParagraph(reason);
    }

    private static string NameVerdict(VerdictKind? verdict) => JsonNamingPolicy.KebabCaseLower.ConvertName($"{verdict}").Replace('-', ' ');
}
