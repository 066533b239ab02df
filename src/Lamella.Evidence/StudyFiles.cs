namespace Lamella.Evidence;

/// <summary>
/// Writes the output of a finished study, whether it ran in one process or at its sites: results, tables, report, figures and protocol.
/// </summary>
internal static class StudyFiles
{
    /// <summary>Name of the folder with the complete output of each model, in a study with several.</summary>
    public const string ByModelName = "by-model";

    /// <summary>Writes all files.</summary>
    /// <param name="folder">The output folder; created if missing. A report that it has goes to <see cref="EarlierReports"/>.</param>
    /// <param name="model">The report without what follows from its runs.</param>
    public static StudyOutcome Write(string folder, ReportModel model, IReadOnlyCollection<FederatedRun> runs) =>
        Write(folder, RunSummaries.Add(model, runs), LeakWarning.OfFigure(folder, model), keepsEarlier: true);

    /// <param name="tooGood">The warning that a model on the study's clinical data is too good; null for none.</param>
    private static StudyOutcome Write(string folder, ReportModel model, string? tooGood, bool keepsEarlier)
    {
        var readsClinicalData = !model.Protocol.Inputs.Clinical.IsEmpty;
        var warning = LeakWarning.Of(model) ?? (readsClinicalData ? tooGood : null);
        model = model with { Figures = model.Figures with { LeakWarning = warning } };
        var view = new ReportView(PublicReport.Of(model));
        if (keepsEarlier)
            EarlierReports.KeepIfChanged(folder, () => WriteFiles(folder, model, view));
        else
            WriteFiles(folder, model, view);
        return new StudyOutcome(folder, model.Results) { Written = view.Findings };
    }

    /// <param name="view">The model as the public report shows it.</param>
    private static void WriteFiles(string folder, ReportModel model, ReportView view)
    {
        Directory.CreateDirectory(folder);
        // These files of an earlier release would contradict the new ones. They are kept with its report.
        File.Delete(Path.Combine(folder, ComparisonsImport.FileName));
        File.Delete(Path.Combine(folder, ComparisonsImport.TableName));
        ResultsFile.Write(Path.Combine(folder, ReportFindings.FileName), view.Findings);
        StudyTables.WriteSummary(folder, model);
        StudyTables.WriteCurves(folder, model);
        CoefficientTable.Write(folder, model);
        WriteText(Path.Combine(folder, ProtocolYaml.FileName),
            ProtocolYaml.Write(model.DeclaredProtocol ?? model.Protocol, model.Protocol.Seeds));
        var page = ReportWriter.Write(Path.Combine(folder, ReportWriter.FileName), view);
        if (model.HasTotals)
        {
            StudyTables.WriteTotals(folder, model);
            EffectTables.Write(folder, view.Findings);
            WritePatients(folder, view);
            WriteChecklists(folder, new ReportContents(view, page));
            WriteFigures(Path.Combine(folder, FigureFiles.FolderName), view, page);
            WriteMembersReport(folder, model, page);
        }

        SharingNote.Write(folder, view);
        ResultsFile.Write(Path.Combine(folder, ResultsFile.ResultsName), model.Results);
    }

    /// <summary>Writes the table of patients from the totals. Where they have none, only a simulation knows the patients.</summary>
    private static void WritePatients(string folder, ReportView view)
    {
        var path = Path.Combine(folder, PatientTable.FileName);
        if (!view.Model.SummedPatients.IsEmpty)
        {
            var summed = new SummedPatientTable(view);
            StudyTables.Write(path, summed.Heads, summed.ListRows());
        }
        else if (!view.Model.Patients.IsEmpty)
        {
            var patients = new PatientTable(view.Model);
            StudyTables.Write(path, patients.Heads(id => id), patients.Rows());
        }
    }

    private static void WriteChecklists(string folder, ReportContents contents)
    {
        WriteText(Path.Combine(folder, TripodChecklist.FileName), TripodChecklist.Write(contents));
        if (contents.View.Protocol.Task is BinaryTask or SurvivalTask)
            WriteText(Path.Combine(folder, RemarkChecklist.FileName), RemarkChecklist.Write(contents));
    }

    private static void WriteFigures(string figures, ReportView view, XElement page)
    {
        Directory.CreateDirectory(figures);
        FigureFiles.Write(figures, page);
        foreach (var (name, figure) in view.Setting.ListFurtherFigures(view))
            FigureFiles.WriteAs(figures, name, figure);
    }

    /// <summary>Gives members what the public report withholds. A figure that only they get keeps its public file, with a notice.</summary>
    private static void WriteMembersReport(string folder, ReportModel model, XElement publicPage)
    {
        var path = Path.Combine(folder, FileAudiences.MembersReport);
        if (!FileAudiences.IsPublic(model) || model.ToWithhold.IsEmpty)
        {
            File.Delete(path);
            return;
        }

        var page = ReportWriter.Write(path, new ReportView(model));
        foreach (var name in FigureFiles.ListNames(page).Except(FigureFiles.ListNames(publicPage)))
            FigureFiles.WriteWithheld(Path.Combine(folder, FigureFiles.FolderName), name);
    }

    /// <summary>Writes the files of the primary model and, in a study with several, those of each in a folder of its own.</summary>
    /// <param name="folder">The output folder.</param>
    /// <param name="models">The models, after <see cref="ModelComparer"/>.</param>
    /// <param name="keepsEarlier">Whether a report that the folder has goes to <see cref="EarlierReports"/>.</param>
    public static StudyOutcome Write(string folder, IReadOnlyList<ModelReport> models, bool keepsEarlier = true)
    {
        var primary = models.Single(model => model.IsPrimary);
        if (primary.Report.Figures.Model is null)
        {
            var only = RunSummaries.Add(primary.Report, primary.Runs);
            return Write(folder, only, LeakWarning.OfFigure(folder, primary.Report), keepsEarlier);
        }


        string FolderOf(ModelReport model) => Path.Combine(folder, ByModelName, model.Name);

        var tooGood = models.Select(model => LeakWarning.OfFigure(FolderOf(model), model.Report)).OfType<string>().FirstOrDefault();
        foreach (var model in models)
            Write(FolderOf(model), model.Report with { ModelsLink = ".." }, tooGood, keepsEarlier);
        return Write(folder, primary.Report, tooGood, keepsEarlier);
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

    private static void WriteText(string path, string text) =>
        DurableFile.Replace(path, stream => stream.Write(Encoding.UTF8.GetBytes(text)));
}

/// <summary>A federated run as its report shows it.</summary>
/// <param name="Status">How it ended.</param>
/// <param name="Detail">What a reader should know about its end; may be empty.</param>
internal sealed record FederatedRun(string Strategy, ulong Seed, IReadOnlyList<RoundOutcome> Rounds, RunStatus Status, string Detail = "");
