namespace Lamella.Simulation;

/// <summary>One model of a simulated study with its data under every seed; a study with one model has just this.</summary>
internal sealed class SimulatedModel
{
    private readonly Study study;
    private readonly SimulationOptions options;
    private readonly StudyDataLoader loader;
    private readonly Dictionary<ulong, StudyData> data;

    /// <summary>Loads the data.</summary>
    public SimulatedModel(Study study, IEnumerable<ulong> seeds, SimulationOptions options)
    {
        (this.study, this.options, loader) = (study, options, new StudyDataLoader(study, options.Progress));
        data = seeds.ToDictionary(seed => seed, loader.Load);
        if (data.Values.Any(d => d.Sites.All(s => s.Test.Count == 0)))
            throw new LamellaException(ErrorCodes.CohortEmpty, "No site has test patients.",
                "Raise split.testShare, or correct the test values in the sites' maps.");
    }

    public StudyProtocol Protocol => study.Protocol;

    public string Name => Protocol.Strategies[0].Name;

    /// <summary>Gets the lowest seed, which the report's figures are about, with its data.</summary>
    public KeyValuePair<ulong, StudyData> First => data.MinBy(seed => seed.Key);

    /// <summary>Gets what the user should know about the patients.</summary>
    public IEnumerable<(SiteId Site, string Text)> Notes =>
        data.Values.SelectMany(d => d.Sites).SelectMany(s => s.Notes.Select(note => (s.Site.Id, note)));

    /// <summary>Gets the sites' cohorts under each seed.</summary>
    public IEnumerable<Cohort> Cohorts => data.Values.SelectMany(d => d.Sites).Select(s => s.Cohort);

    public Inventory TakeInventory() => data.Values.First().TakeInventory(study);

    /// <summary>Loads the same patients for another model, under the lowest seed.</summary>
    public SimulatedModel With(StudyProtocol other) => new(study.With(other), [First.Key], options);

    /// <summary>Creates what reads and writes the model's results in a folder.</summary>
    public StudyWriter CreateWriter(OutputFolder folder) => new(study, options, folder, data);

    /// <summary>Trains and tests the arms that are not finished.</summary>
    public async Task TrainAsync(OutputFolder folder, ArmTrainer trainer, CancellationToken cancellation)
    {
        EarlierReports.Keep(folder.FullName);
        loader.PrepareBags(data.Values, cancellation);
        options.Progress.OnPlanned(data.Keys.Sum(seed => CountUnits(seed, folder)));
        await trainer.TrainAsync(study, data, folder, cancellation);
        if (Protocol.Baselines.Ensemble)
        {
            foreach (var (seed, seedData) in data)
                EnsembleArm.Score(Protocol, seed, seedData, folder);
        }
    }

    /// <summary>Reads the finished model of this regression, as a network that is averaged with it has it.</summary>
    /// <param name="folder">The regression's own folder.</param>
    public float[] ReadAsAveraged(StudyProtocol network, OutputFolder folder, ulong seed)
    {
        var key = new ArmKey(ArmNames.Federated, Name, seed);
        using var file = File.OpenRead(folder.PathOf(ArmRunner.ModelFile(key)));
        return AveragedRegression.Read(network, file, data[seed].Totals);
    }

    private int CountUnits(ulong seed, OutputFolder folder)
    {
        var ofArm = ArmPlanner.CountCentralUnits(Protocol);
        var arms = ArmRunner.TrainedArms(Protocol, seed).ToLookup(arm => data[seed].Trains(arm.Key));
        if (!folder.IsLocal)
            return ArmTrainer.Units(Protocol) - (ofArm * arms[false].Count());

        var ownModels = Protocol.IsPooled ? arms[true].Count(arm => arm.Strategy is null) : 0;
        var further = ownModels + new LeftOutHospitals(Protocol, data[seed], folder, seed).Folds.Count;
        return (ofArm * further) + Protocol.Strategies.Sum(strategy => ArmPlanner.CountCentralUnits(Protocol.ForOneComputer(strategy)));
    }
}
