namespace Lamella.Worker;

/// <summary>
/// Tries to recover patients' data from a hospital's own updates: for each unit of a layer that receives patients' values, it divides the
/// change of its weights by the change of its bias and compares the result with every patient's row. Better attacks may recover more.
/// </summary>
public static class UpdateAttack
{
    /// <summary>Maximum number of steps to attack if patients are rows of a table; takes a few seconds.</summary>
    private const int MaxTableSteps = 2000;

    /// <summary>Maximum number of steps to attack if the study uses bags.</summary>
    private const int MaxBagSteps = 8;

    /// <summary>Maximum number of seeds to attack; each trains on different patients.</summary>
    private const int MaxSeeds = 5;

    /// <summary>Attacks a site's own updates; returns null if the site only tests, or if training diverges.</summary>
    /// <exception cref="LamellaException">The data are missing or invalid.</exception>
    public static UpdateLeak? TryMeasure(StudyProtocol protocol, SiteSpec site, SiteSource source)
    {
        if (site.Role != SiteRole.Train)
            return null;
        var loader = new SiteDataLoader(protocol, site, source);
        try
        {
            var seeds = protocol.Seeds.Take(protocol.Inputs.Bags is null ? MaxSeeds : 1).Select(loader.Load).ToList();
            var leak = Measure(protocol, seeds);
            var exposed = GradientExposure.Count(protocol, seeds.ConvertAll(s => s.WithTotals(s.Sums).Train));
            return leak with { Rebuilt = Math.Max(leak.Rebuilt, exposed) };
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.TrainingDiverged)
        {
            return null;
        }
    }

    /// <summary>Trains with each strategy under the first seeds, and attacks the update of each round.</summary>
    /// <param name="seeds">The hospital's patients under each seed, in the protocol's order.</param>
    public static UpdateLeak Measure(StudyProtocol protocol, IReadOnlyList<SiteData> seeds)
    {
        var shape = UpdateLayout.ShapeOf(protocol);
        var strategies = protocol.Strategies.DistinctBy(s => (s.Optimiser, (s as FedProxSpec)?.Mu)).ToList();
        var most = Math.Max(1, (shape.Input.Stage == Stage.Matrix ? MaxBagSteps : MaxTableSteps) / (strategies.Count * seeds.Count));
        var findings = new AttackFindings();
        foreach (var (index, data) in seeds.Index())
        {
            var patients = data.WithTotals(data.Sums).Train;
            findings.Begin(patients, shape);
            foreach (var strategy in strategies)
                Attack(protocol, shape, strategy, protocol.Seeds[index], data, patients, most, findings);
        }

        return findings.Leak;
    }

    private static void Attack(
        StudyProtocol protocol, ModelShape shape, StrategySpec strategy, ulong seed, SiteData data, IReadOnlyList<Example> patients,
        int maxSteps, AttackFindings findings)
    {
        var spec = strategy.Optimiser ?? protocol.Training.Optimiser;
        var schedule = new BatchSchedule(seed, data.Draws, patients.Count, protocol.Training.Batch);
        var steps = Math.Min(maxSteps, protocol.Training.RoundSteps > 0 ? protocol.Training.RoundSteps
            : protocol.Training.StepsOf(protocol.Training.RoundEpochs, schedule));
        var control = new float[shape.Manifest.SharedCount];
        if (strategy is LbfgsSpec regression)
        {
            // A gradient over all patients is attacked like an update; so is the change from one to the next.
            var last = new float[control.Length];
            RegressionFit.Run(protocol, regression, shape, [patients], seed, CancellationToken.None, gradient =>
            {
                foreach (var row in PatientLayer.Of(shape).SelectMany(l => Candidates(shape.Manifest, l, control, gradient)
                    .Concat(Candidates(shape.Manifest, l, last, gradient))))
                    findings.Match(isTile: false, row);
                last = gradient;
            });
            return;
        }

        // Weight decay is known, so an attacker removes it first. Adam mixes it with the gradient.
        var kept = spec.Kind == OptimiserKind.Adam ? 1 : Math.Pow(1 - (spec.LearningRate * spec.WeightDecay), steps);
        using var trainer = new LocalTrainer(shape, protocol.Task, protocol.Training, spec, LearningOptions.Default);
        var (weights, state) = (shape.Manifest.InitialWeights(seed), (OptimiserState?)null);
        for (var round = 0; round < protocol.Training.Rounds && (round == 0 || (round + 1) * steps <= maxSteps); round++)
        {
            var result = trainer.Train(new TrainingJob
            {
                Weights = weights,
                State = spec.KeepState ? state : null,
                Examples = patients,
                Schedule = schedule,
                FirstStep = (long)round * steps,
                Steps = steps,
                TotalSteps = (long)protocol.Training.Rounds * steps,
                Correction = FederatedStrategies.Create(strategy).Correct(weights.AsMemory(0, control.Length), control, control),
                Seed = seed,
                Draws = data.Draws,
            });
            var before = Array.ConvertAll(weights, w => (float)(w * kept));
            foreach (var layer in PatientLayer.Of(shape))
            {
                foreach (var row in Candidates(shape.Manifest, layer, before, result.Weights))
                    findings.Match(layer.SeesTiles, row);
            }

            (weights, state) = (result.Weights, result.State);
        }
    }

    /// <summary>Recovers one row from each unit that has changed; layers kept at the site give none.</summary>
    private static IEnumerable<float[]> Candidates(ParameterManifest manifest, PatientLayer layer, float[] before, float[] after)
    {
        var (weight, bias) = (IndexOf(layer.Weight), IndexOf(layer.Bias));
        if (manifest.Parameters[weight].IsLocal || manifest.Parameters[bias].IsLocal)
            yield break;
        var columns = manifest.Parameters[weight].Shape[1];
        for (var unit = 0; unit < layer.Units; unit++)
        {
            var at = manifest.Offsets[bias] + unit;
            var change = (double)after[at] - before[at];
            if (Math.Abs(change) < 1e-9)
                continue;
            var row = new float[columns - layer.First];
            for (var c = 0; c < row.Length; c++)
            {
                at = manifest.Offsets[weight] + (unit * columns) + layer.First + c;
                row[c] = (float)(((double)after[at] - before[at]) / change);
            }

            yield return row;
        }

        int IndexOf(string name) => manifest.Parameters.Index().First(p => p.Item.Name == name).Index;
    }
}
