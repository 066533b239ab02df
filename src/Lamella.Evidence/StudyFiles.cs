namespace Lamella.Evidence;

/// <summary>
/// Writes the output of a finished study, whether it ran in one process or at its sites: results, tables, report, figures and protocol.
/// </summary>
internal static class StudyFiles
{
    /// <summary>Name of the folder with the complete output of each model, in a study with several.</summary>
    public const string ByModelName = "by-model";

    /// <summary>Writes the files of the primary model and, in a study with several, those of each in a folder of its own.</summary>
    /// <param name="folder">The output folder; created if missing.</param>
    /// <param name="models">The models, after <see cref="ModelComparer"/>.</param>
    /// <param name="keepsEarlier">Whether a report that the folder has goes to <see cref="EarlierReports"/>.</param>
    public static StudyOutcome Write(string folder, IReadOnlyList<ReportModel> models, bool keepsEarlier = true)
    {
        var primary = models.Single(model => model.IsPrimary);
        var hasSeveral = primary.Figures.Model is not null;
        string FolderOf(ReportModel model) => hasSeveral ? Path.Combine(folder, ByModelName, model.Name) : folder;
        var tooGood = models.Select(model => LeakWarning.OfFigure(FolderOf(model), model)).OfType<string>().FirstOrDefault();
        foreach (var model in hasSeveral ? models : [])
            Write(FolderOf(model), model with { Course = model.Course with { IsInModelFolder = true } }, tooGood, keepsEarlier);
        return Write(folder, primary, tooGood, keepsEarlier);
    }

    /// <summary>Changes what the stored records of a study say about its course, and writes their reports again.</summary>
    /// <returns>False if an earlier release wrote them, and they do not suffice for a report.</returns>
    public static bool Revise(string folder, StudyProtocol study, Func<StudyCourse, StudyCourse> change)
    {
        var stored = ReportFindings.Read(folder, study);
        var isEarlier = stored.Course.Version.Length == 0 || stored.Groups.Any(group => group.Totals is { IsPrivate: false, Source: "" });
        if (isEarlier || SharingNote.OffersUnclearedFiles(folder))
            return false;

        ReportView Read(string file)
        {
            var record = ResultsFile.Read<ReportFindings>(file);
            return Conclusions.Draw(study, record with { Course = change(record.Course) });
        }

        var byModel = Path.Combine(folder, ByModelName);
        foreach (var place in Directory.Exists(byModel) ? Directory.GetDirectories(byModel).Append(folder) : [folder])
        {
            var ofMembers = Path.Combine(place, FileAudiences.MembersFindings);
            ReportFiles.Write(place, Read(Path.Combine(place, ReportFindings.FileName)), File.Exists(ofMembers) ? Read(ofMembers) : null);
        }

        return true;
    }

    /// <summary>Gets the model that an output folder is about; null in a study with one.</summary>
    public static string? ModelOf(string folder, StudyProtocol study) =>
        study.Models is null ? null : ReportFindings.Read(folder, study).AllFigures.Model;

    /// <summary>Reads the output of a finished study; null if a file is missing.</summary>
    /// <exception cref="LamellaException">A file is damaged (<see cref="ErrorCodes.ResultsUnreadable"/>).</exception>
    public static StudyOutcome? Read(string folder)
    {
        bool Has(string name) => File.Exists(Path.Combine(folder, name));

        // The results are written last.
        var hasFigures = Has(ReportFindings.FileName) || Has(ComparisonsImport.FileName);
        if (!hasFigures || !Has(ReportWriter.FileName) || !Has(ResultsFile.ResultsName))
            return null;
        return new StudyOutcome(folder, ResultsFile.ReadResults(Path.Combine(folder, ResultsFile.ResultsName)));
    }

    /// <summary>Returns true if a finished simulation also has the files that earlier releases did not write.</summary>
    public static bool HasLaterFiles(string folder)
    {
        bool Has(params string[] parts) => File.Exists(Path.Combine([folder, .. parts]));
        return Has(ProtocolYaml.FileName) && Has(TripodChecklist.FileName) && Has(ReportFindings.FileName)
            && (Has(ResultsPassport.FolderName, PassportFolder.Facts) || Has(ResultsPassport.ReasonName));
    }

    /// <param name="tooGood">The warning that a model on the study's clinical data is too good; null for none.</param>
    private static StudyOutcome Write(string folder, ReportModel model, string? tooGood, bool keepsEarlier)
    {
        var readsClinicalData = !model.Protocol.Inputs.Clinical.IsEmpty;
        var warning = LeakWarning.Of(model) ?? (readsClinicalData ? tooGood : null);
        var warned = model with { Figures = model.Figures with { LeakWarning = warning } };
        var members = FindingsReader.Read(warned);
        var shown = PublicRecord.Of(warned, members);
        if (keepsEarlier)
            EarlierReports.KeepIfChanged(folder, () => WriteFiles(folder, model, shown, members));
        else
            WriteFiles(folder, model, shown, members);
        return new StudyOutcome(folder, model.Results) { Written = model.IsLocal ? members.Findings : shown.Findings };
    }

    private static void WriteFiles(string folder, ReportModel model, ReportView shown, ReportView members)
    {
        Directory.CreateDirectory(folder);

        // These files of an earlier release would contradict the new ones. They are kept with its report.
        File.Delete(Path.Combine(folder, ComparisonsImport.FileName));
        File.Delete(Path.Combine(folder, ComparisonsImport.TableName));
        StudyTables.WriteSummary(folder, model);
        StudyTables.WriteCurves(folder, model);
        CoefficientTable.Write(folder, model);
        if (shown.HasResults && !model.IsLocal)
            StudyTables.WriteTotals(folder, model);

        var protocol = ProtocolYaml.Write(model.DeclaredProtocol ?? model.Protocol, model.Protocol.Seeds);
        DurableFile.ReplaceText(Path.Combine(folder, ProtocolYaml.FileName), protocol);
        ReportFiles.Write(folder, shown, shown.Findings.Clearance is { HasMembersReport: true } ? members : null);
        SharingNote.Write(folder, shown);
        ResultsFile.Write(Path.Combine(folder, ResultsFile.ResultsName), model.Results);
    }
}
