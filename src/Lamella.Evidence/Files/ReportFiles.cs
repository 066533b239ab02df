namespace Lamella.Evidence;

/// <summary>Stores a record, and writes all that follows from it alone: the report, its tables, its figures and its checklists.</summary>
internal static class ReportFiles
{
    /// <param name="members">The record with what <paramref name="shown"/> withholds; null if it withholds nothing.</param>
    public static void Write(string folder, ReportView shown, ReportView? members)
    {
        string PathOf(string name) => Path.Combine(folder, name);
        ResultsFile.Write(PathOf(ReportFindings.FileName), shown.Findings);
        var page = ReportWriter.Write(PathOf(ReportWriter.FileName), shown);
        if (!shown.HasResults)
            return;

        EffectTables.Write(folder, shown.Findings);
        new CharacteristicsTable(shown).Write(folder);

        var contents = new ReportContents(shown, page);
        DurableFile.ReplaceText(PathOf(TripodChecklist.FileName), TripodChecklist.Write(contents));
        if (shown.Protocol.Task is BinaryTask or SurvivalTask)
            DurableFile.ReplaceText(PathOf(RemarkChecklist.FileName), RemarkChecklist.Write(contents));

        var figures = Directory.CreateDirectory(PathOf(FigureFiles.FolderName)).FullName;
        FigureFiles.Write(figures, page);

        // Scripts expect a forest plot, which elsewhere is that of the hospitals.
        if (shown.IsOneCohort)
            FigureFiles.WriteAs(figures, "forest", ModelsSection.BuildPlot(shown));

        if (members is null)
        {
            File.Delete(PathOf(FileAudiences.MembersReport));
            File.Delete(PathOf(FileAudiences.MembersFindings));
            return;
        }

        // A figure that only members get keeps its public file, with a notice.
        ResultsFile.Write(PathOf(FileAudiences.MembersFindings), members.Findings);
        var whole = ReportWriter.Write(PathOf(FileAudiences.MembersReport), members);
        foreach (var name in FigureFiles.ListNames(whole).Except(FigureFiles.ListNames(page)))
            FigureFiles.WriteWithheld(figures, name);
    }
}
