namespace Lamella.Evidence;

/// <summary>
/// Writes the output of a finished study, whether it ran in one process or at its sites: results, tables, report, figures and protocol.
/// </summary>
public static class StudyFiles
{
    /// <summary>Name of the folder with the complete output of each model, in a study with several.</summary>
    public const string ByModelName = "by-model";

    /// <summary>Files that a finished study of any release has; <c>results.json</c> is written last.</summary>
    private static readonly string[] Names = [ResultsFile.ComparisonsName, ReportWriter.FileName, ResultsFile.ResultsName];

    /// <summary>Writes all files.</summary>
    /// <param name="folder">The output folder; created if missing. A report that it has goes to <see cref="EarlierReports"/>.</param>
    /// <param name="model">The report without what follows from its runs.</param>
    public static StudyOutcome Write(string folder, ReportModel model, IReadOnlyCollection<FederatedRun> runs)
    {
        model = model with
        {
            Comparisons = model.Comparisons
                with
            { Warning = LeakWarning.Of(model) ?? model.Suspicion ?? LeakWarning.OfFigure(folder, model) },
            Participation = [.. runs.SelectMany(Participation)],
            Endings = [.. runs.Select(r => new RunConclusion(r.Strategy, r.Seed, StatusText.ToCode(r.Status), r.Detail))],
            Traffic = [.. runs.Where(r => r.Rounds.Count > 0).GroupBy(r => r.Strategy).Select(Traffic)],
        };
        EarlierReports.KeepIfChanged(folder, () => WriteFiles(folder, model));
        return new StudyOutcome(folder, model.Results, model.Comparisons);
    }

    private static void WriteFiles(string folder, ReportModel model)
    {
        Directory.CreateDirectory(Path.Combine(folder, FigureFiles.FolderName));
        ResultsFile.Write(Path.Combine(folder, ResultsFile.ComparisonsName), model.Comparisons);
        StudyTables.WriteSummary(folder, model);
        StudyTables.WriteComparisons(folder, model.Comparisons);
        StudyTables.WriteCurves(folder, model);
        StudyTables.WriteTotals(folder, model);
        EffectTables.Write(folder, model);
        if (!model.Patients.IsEmpty && model.SummedPatients.IsEmpty)
        {
            var patients = new PatientTable(model);
            StudyTables.Write(Path.Combine(folder, PatientTable.FileName), patients.Heads(id => id), patients.Rows());
        }
        else if (!model.SummedPatients.IsEmpty)
        {
            StudyTables.Write(Path.Combine(folder, PatientTable.FileName), SummedPatientTable.Heads, SummedPatientTable.Rows(model));
        }

        CoefficientTable.Write(folder, model);
        WriteText(Path.Combine(folder, ProtocolYaml.FileName),
            ProtocolYaml.Write(model.DeclaredProtocol ?? model.Protocol, model.Protocol.Seeds));
        WriteText(Path.Combine(folder, TripodChecklist.FileName), TripodChecklist.Write(model));
        if (model.Protocol is { Analyses: not null, Task: BinaryTask or SurvivalTask })
            WriteText(Path.Combine(folder, RemarkChecklist.FileName), RemarkChecklist.Write(model));
        var page = ReportWriter.Write(Path.Combine(folder, ReportWriter.FileName), model);
        FigureFiles.Write(Path.Combine(folder, FigureFiles.FolderName), page);
        ResultsFile.Write(Path.Combine(folder, ResultsFile.ResultsName), model.Results);
    }

    /// <summary>Writes the files of the primary model and, in a study with several, those of each in a folder of its own.</summary>
    /// <param name="folder">The output folder.</param>
    /// <param name="models">The models, after <see cref="ModelComparer"/>.</param>
    public static StudyOutcome Write(string folder, IReadOnlyList<ModelReport> models)
    {
        var suspicion = models.Select(m => LeakWarning.OfFigure(Path.Combine(folder, ByModelName, m.Name), m.Report)).OfType<string>()
            .FirstOrDefault();
        models = [.. models.Select(m => m.Report.Protocol.Inputs.Clinical.IsEmpty ? m
            : m with { Report = m.Report with { Suspicion = suspicion } })];
        foreach (var model in models.Where(m => m.Report.Comparisons.Model is not null))
            Write(Path.Combine(folder, ByModelName, model.Name), model.Report with { ModelsLink = ".." }, model.Runs);
        var primary = models.Single(m => m.IsPrimary);
        return Write(folder, primary.Report, primary.Runs);
    }

    /// <summary>Gets the model that an output folder is about; null in a study with one.</summary>
    public static string? ModelOf(string folder, StudyProtocol study) =>
        study.Models is null ? null : ResultsFile.ReadComparisons(Path.Combine(folder, ResultsFile.ComparisonsName)).Model;

    /// <summary>Reads the output of a finished study; null if a file is missing.</summary>
    /// <exception cref="LamellaException">A file is damaged (<see cref="ErrorCodes.ResultsUnreadable"/>).</exception>
    public static StudyOutcome? Read(string folder) => !Names.All(name => File.Exists(Path.Combine(folder, name))) ? null
        : new StudyOutcome(folder, ResultsFile.ReadResults(Path.Combine(folder, ResultsFile.ResultsName)),
            ResultsFile.ReadComparisons(Path.Combine(folder, ResultsFile.ComparisonsName)));

    /// <summary>Returns true if a finished simulation also has the files that earlier releases did not write.</summary>
    public static bool HasLaterFiles(string folder)
    {
        bool Has(params string[] parts) => File.Exists(Path.Combine([folder, .. parts]));
        return Has(ProtocolYaml.FileName) && Has(TripodChecklist.FileName)
            && (Has(ResultsPassport.FolderName, PassportFolder.Facts) || Has(ResultsPassport.ReasonName));
    }

    private static void WriteText(string path, string text) =>
        DurableFile.Replace(path, stream => stream.Write(Encoding.UTF8.GetBytes(text)));

    private static IEnumerable<SiteParticipation> Participation(FederatedRun run)
    {
        static int Count(IEnumerable<Participation> all, ParticipationKind kind) => all.Count(p => p.Kind == kind);
        return run.Rounds.SelectMany(o => o.Sites).GroupBy(p => p.Site).Select(site => new SiteParticipation(
            run.Strategy, run.Seed, site.Key, site.Count(), Count(site, ParticipationKind.Contributed), Count(site, ParticipationKind.Late),
            Count(site, ParticipationKind.Excluded),
            string.Join("; ", site.Select(p => p.Reason).Where(r => r.Length > 0).Distinct())));
    }

    private static ArmTraffic Traffic(IGrouping<string, FederatedRun> runs)
    {
        long Mean(Func<Participation, long> bytes) => (long)runs.Average(r => r.Rounds.Sum(o => o.Sites.Sum(bytes)));
        return new ArmTraffic(ArmNames.Federated, runs.Key, Mean(p => p.BytesIn), Mean(p => p.BytesOut));
    }
}

/// <summary>A federated run as its report shows it.</summary>
/// <param name="Status">How it ended.</param>
/// <param name="Detail">What a reader should know about its end; may be empty.</param>
public sealed record FederatedRun(string Strategy, ulong Seed, IReadOnlyList<RoundOutcome> Rounds, RunStatus Status, string Detail = "");
