namespace Lamella.Simulation;

/// <summary>Finds what is needed to show what the models of a simulated study look at.</summary>
internal static class StudyExplainer
{
    /// <summary>
    /// Finds them for a hospital's test patients, without opening any patient's data. <see cref="ExplainJobBuilder.From"/> continues.
    /// </summary>
    /// <param name="results">The study's output folder.</param>
    /// <param name="seed">The seed of the models; null: the first that was trained.</param>
    /// <param name="output">The folder of the page.</param>
    /// <exception cref="LamellaException">The study has no tiles, or a model is missing.</exception>
    public static ArmsJob CreateJob(Study study, string results, SiteId site, ulong? seed, string output)
    {
        var (whole, model) = (study.Protocol, StudyFiles.ModelOf(results, study.Protocol));
        study = model is null ? study : study.With(whole.ForModel(model));
        if (study.Protocol.Inputs.Bags is not { Kind: BagKind.Tiles })
            throw new LamellaException(ErrorCodes.UsageWrong, "There is nothing to show: the models of this study do not read tiles.",
                "Choose a study of slides.");
        var (protocol, drawn, hospital) = (study.Protocol, seed ?? SeedOf(study.Protocol, results), Locate(site, study.Sites[site]));
        var totals = study.ReadScaling() ?? ResultsModels.ReadTotals(results, protocol);
        var isComputed = protocol.Inputs.UsesSums && totals is null;
        var root = OutputFolder.FindResults(results) ?? results;
        return new ArmsJob
        {
            Study = new StudyUse(JsonElement.Parse(ProtocolEncoding.Encode(whole)), site, hospital.Secret, TriesLeak: false)
            {
                Model = model,
                Roster = SimulatedRosters.Read(root, site),
            },
            Map = hospital.Map with { Placed = Placement.Read(Path.GetFullPath(Path.Combine(root, "..")))?.Placed },
            MapFile = hospital.MapFile,
            Models = ModelsOf(study, Path.GetFullPath(results), drawn),
            Results = Path.GetFullPath(Path.Combine(results, ResultsFile.ResultsName)),
            Seed = drawn,
            Totals = isComputed ? null : totals,
            ScaledBy = isComputed ? [.. study.Sites.Select(s => Locate(s.Key, s.Value))] : [],
            Output = Path.GetFullPath(output),
        };
    }

    private static SimulatedHospital Locate(SiteId site, SiteSource source) =>
        new(site, MapReader.WithFullPaths(source.Map, Path.GetFullPath(source.Folder)), Path.GetFullPath(source.MapFile), source.Secret);

    /// <summary>Gets the main federated model, then the hospitals' own.</summary>
    private static ImmutableArray<ArmFile> ModelsOf(Study study, string results, ulong seed)
    {
        var arms = ArmRunner.TrainedArms(study.Protocol, seed).Select(a => a.Key).Where(k => k.Arm != ArmNames.Pooled).ToList();
        if (study.Protocol.Sites.Length == 1)
            arms.RemoveAll(k => k.Arm != ArmNames.Federated);

        var main = arms.FirstOrDefault(k => k.Arm == ArmNames.Federated);
        return [.. arms.Where(k => k == main || (ArmNames.SiteOf(k.Arm) is not null
            && File.Exists(Path.Combine(results, ArmRunner.ModelFile(k)))))
            .OrderBy(k => ArmNames.OrderOf(k.Arm)).Select(k =>
        {
            var file = Path.Combine(results, ArmRunner.ModelFile(k));
            return File.Exists(file) ? new ArmFile(k.Arm, file) : throw new LamellaException(ErrorCodes.FileMissing,
                $"The model '{file}' is missing.", "Choose the output folder of a finished 'simulate', and one of its seeds with --seed.");
        })];
    }

    /// <summary>Gets the first seed that has a federated model; the study may have been run with other seeds than the protocol's.</summary>
    /// <param name="results">The study's output folder.</param>
    /// <exception cref="LamellaException">The study is not finished.</exception>
    private static ulong SeedOf(StudyProtocol protocol, string results)
    {
        bool HasModel(ulong seed) => File.Exists(Path.Combine(results,
            ArmRunner.ModelFile(ArmRunner.TrainedArms(protocol, seed).First(a => a.Key.Arm == ArmNames.Federated).Key)));
        return protocol.Seeds.Where(HasModel).Cast<ulong?>().FirstOrDefault()
            ?? ResultsFile.ReadResults(Path.Combine(results, ResultsFile.ResultsName)).Runs.First(r => r.Arm == ArmNames.Federated).Seed;
    }
}
