using System.Text.Json.Serialization;

namespace Lamella.Simulation;

/// <summary>Describes all models of a simulation from the finished arms in its folder.</summary>
internal sealed class SimulatedReports(StudyProtocol protocol, OutputFolder folder)
{
    private static readonly string OriginFile = Path.Combine("state", "origin.json");
    private static readonly string AdditionsFile = Path.Combine("state", "additions.txt");

    /// <summary>Gets the path of a model's own folder within the results.</summary>
    public static string PlaceOf(StudyProtocol study, StudyProtocol model) =>
        study.Models is null ? "" : Path.Combine(StudyFiles.ByModelName, model.Strategies[0].Name);

    /// <summary>Every model reads the tables, so one that reads bags covers all data.</summary>
    public static SimulatedModel FindWidest(List<SimulatedModel> models) =>
        models.Find(model => model.Protocol.Inputs.Bags is not null) ?? models[0];

    /// <summary>Gets the options that a report names. Earlier releases did not store them.</summary>
    public static SimulationOptions Recall(string results, string data)
    {
        if (JsonFile.Read<Origin>(Path.Combine(results, OriginFile)) is { } origin)
        {
            return new()
            {
                Output = results,
                Command = origin.Command,
                SyntheticData = origin.SyntheticData,
                Parallel = origin.Parallel,
                TriedStudies = origin.Tried,
                Seen = origin.Seen,
            };
        }

        string[] words = ["simulate", Path.Combine(results, ProtocolYaml.FileName), "--data", data, "--out", results];
        return new() { Output = results, Command = $"./lamella {string.Join(' ', words.Select(ShellWord.Quote))}" };
    }

    public static void Remember(SimulationOptions options)
    {
        var origin = new Origin(options.Command, options.SyntheticData, options.Parallel)
        {
            Tried = options.TriedStudies,
            Seen = options.Seen,
        };
        JsonFile.Replace(Path.Combine(options.Output, OriginFile), origin);
    }

    /// <summary>Gets whether a report has the cohorts, the tissue answers and the rival that its folder has now.</summary>
    public static bool HasAdditions(string results)
    {
        var file = Path.Combine(results, AdditionsFile);
        return HashAdditions(results) == (File.Exists(file) ? File.ReadAllText(file) : "");
    }

    /// <inheritdoc cref="StudyFiles.Write(string, IReadOnlyList{ReportModel}, bool)"/>
    public StudyOutcome Write(IReadOnlyList<ReportModel> reports, bool keepsEarlier)
    {
        var outcome = StudyFiles.Write(folder.FullName, reports, keepsEarlier);
        if (!HasAdditions(folder.FullName))
            DurableFile.ReplaceText(folder.PathOf(AdditionsFile), HashAdditions(folder.FullName));
        return outcome;
    }

    /// <summary>Finds what reads the predictions of a model's clinical baseline under a seed; null without one.</summary>
    public Func<ulong, PredictionTable>? FindClinical(StudyProtocol model)
    {
        if (protocol.ClinicalBaselineOf(model.Strategies[0].Name) is not { } clinical)
            return null;

        return seed => Enter(protocol.ForModel(clinical)).ReadPredictions(new ArmKey(ArmNames.Federated, clinical, seed));
    }

    public IReadOnlyList<ReportModel> Describe(List<SimulatedModel> models, string dataSha256)
    {
        ReportModel DescribeOne(SimulatedModel model)
        {
            var described = model.CreateWriter(Enter(model.Protocol)).Describe(dataSha256, FindClinical(model.Protocol));
            var slidesAlone = new SlidesAlone(folder).Measure(model.Protocol, model.First.Key);
            return described with { Figures = described.Figures with { SlidesAlone = slidesAlone, Rival = CompareWithRival(model) } };
        }

        var cohorts = new AddedCohorts(folder.FullName, protocol);
        var reports = models.ConvertAll(model => cohorts.AddTo(DescribeOne(model)));
        return SimulatedTissue.AddAnswers(folder, ModelComparer.Compare(cohorts.Extend(protocol), reports));
    }

    /// <returns>Null if the results have no rival column.</returns>
    private RivalFindings? CompareWithRival(SimulatedModel model)
    {
        if (RivalColumn.Read(folder.FullName) is not { } column)
            return null;

        var predictions = Enter(model.Protocol).ReadPredictions(new ArmKey(ArmNames.Federated, model.Name, model.First.Key));
        var judged = folder.IsLocal ? model.Protocol.WithoutWithholding() : model.Protocol;
        var inTraining = RivalComparer.Compare(judged, predictions, column);
        var tested = new AddedCohorts(folder.FullName, protocol).ListRivalValues(model.Name);
        if (tested.Count == 0)
            return inTraining;

        var external = new RivalComparer(judged, column, PatientGroup.External, tested).Compare();
        return external.Difference is null ? inTraining : external with { DifferenceInTraining = inTraining.Difference };
    }

    /// <returns>Empty if nothing was added.</returns>
    private static string HashAdditions(string results)
    {
        var cohorts = CohortPredictions.List(results).SelectMany(name => Directory.GetFiles(CohortPredictions.FolderOf(results, name)));
        var files = cohorts.Concat([Path.Combine(results, SimulatedTissue.CountsFile), RivalColumn.FileOf(results)]).Where(File.Exists);
        var shown = files.Where(file => Path.GetFileName(file) != TestedSlides.FileName).Order(StringComparer.Ordinal);
        return string.Concat(shown.Select(file => $"{FileDigest.Sha256(file)} {DraftTables.Relative(results, file)}\n"));
    }

    private OutputFolder Enter(StudyProtocol model) => folder.Enter(PlaceOf(protocol, model));

    private sealed record Origin(string Command, bool SyntheticData, int Parallel)
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public int Tried { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public SeenResults? Seen { get; init; }
    }
}
