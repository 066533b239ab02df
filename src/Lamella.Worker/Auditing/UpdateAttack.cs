namespace Lamella.Worker;

/// <summary>
/// Tries to recover patients' data from a hospital's own updates: for each unit of a layer that receives patients' values, it divides the
/// change of its weights by the change of its bias and compares the result with every patient's row. Better attacks may recover more.
/// </summary>
internal static class UpdateAttack
{
    /// <summary>Maximum number of steps to attack if patients are rows of a table; takes a few seconds.</summary>
    private const int MaxTableSteps = 2000;

    /// <summary>Maximum number of steps to attack if the study uses bags.</summary>
    private const int MaxBagSteps = 8;

    /// <summary>Maximum number of seeds to attack; each trains on different patients.</summary>
    private const int MaxSeeds = 5;

    /// <summary>How often a finding is tried again with moved values, and by how many standard deviations they move.</summary>
    private const int Confirmations = 3;
    private const double Movement = 0.1;

    /// <summary>Attacks a site's own updates.</summary>
    /// <returns>
    /// Null if the attack was not tried: the site only tests or adds noise, training diverges, or a model changes an input before its
    /// first layer. Patients who were reconstructed from another model or input are reported all the same.
    /// </returns>
    /// <exception cref="LamellaException">The data are missing or invalid.</exception>
    public static UpdateLeak? TryMeasure(StudyProtocol protocol, SiteSpec site, SiteSource source)
    {
        if (site.Role != SiteRole.Train || !protocol.Plan.AttackedMethods.Any())
            return null;
        var shared = source.OpenBags is null ? source.Shared() : source;
        var leaks = protocol.EachModel().Select(model => Measure(protocol, model, new SiteDataLoader(model, site, shared))).ToList();
        var patients = leaks.Max(leak => leak.Patients);
        var rebuilt = Math.Min(patients, leaks.Sum(leak => leak.Rebuilt));
        if (rebuilt == 0 && leaks.Contains(UpdateLeak.NotTried))
            return null;
        return new UpdateLeak(rebuilt, patients);
    }

    /// <summary>Trains with each strategy under the first seeds, and attacks the update of each round.</summary>
    /// <param name="seeds">The hospital's patients under each seed, in the protocol's order.</param>
    /// <returns>A result about 0 patients if the attack found nobody, but cannot read every input.</returns>
    public static UpdateLeak Measure(StudyProtocol protocol, IReadOnlyList<SiteData> seeds)
    {
        var leak = FindAndConfirm(protocol, seeds);
        return leak.Rebuilt > 0 || new ModelExposure(protocol).CanBeAttacked ? leak : UpdateLeak.NotTried;
    }

    private static UpdateLeak FindAndConfirm(StudyProtocol protocol, IReadOnlyList<SiteData> seeds)
    {
        var findings = Find(protocol, seeds);
        if (findings.Leak.Rebuilt == 0 || PatientLayer.Of(UpdateLayout.ShapeOf(protocol)).Any(l => l.IsHidden && !l.SeesTiles))
            return findings.Leak;

        // Without a hidden layer a recovered row is a mixture of patients, which in a table of few columns lies near some patient by
        // chance. A row that leaks follows its patient when everybody's values are moved a little.
        var followed = findings.Patients.ToHashSet();
        for (var turn = 0; turn < Confirmations && followed.Count > 0; turn++)
            followed.IntersectWith(Find(protocol, [.. seeds.Select(data => Move(data, turn))]).Patients);
        return followed.Count > 0 ? findings.Leak : findings.Leak with { Rebuilt = 0 };
    }

    /// <summary>
    /// Attacks one model of a study. The gradients of all its regressions are about the same patients, and count together.
    /// </summary>
    private static UpdateLeak Measure(StudyProtocol study, StudyProtocol model, SiteDataLoader loader)
    {
        var seeds = model.Seeds.Take(model.Inputs.Bags is null && model.Split is not CrossValidation ? MaxSeeds : 1)
            .Select(loader.Load).ToList();
        var leak = MeasureUnlessDiverged(model, seeds);
        var exposed = !model.Plan.HasRegression ? 0
            : GradientExposure.Count(study, seeds.ConvertAll(s => s.WithOwnSums().Train));
        return new UpdateLeak(Math.Max(leak.Rebuilt, exposed), Math.Max(leak.Patients, exposed));
    }

    private static UpdateLeak MeasureUnlessDiverged(StudyProtocol model, List<SiteData> seeds)
    {
        try
        {
            return Measure(model, seeds);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.TrainingDiverged)
        {
            return UpdateLeak.NotTried;
        }
    }

    /// <summary>Moves each clinical value of the training patients at random.</summary>
    private static SiteData Move(SiteData data, int turn)
    {
        var (patients, stream) = (data.WithOwnSums(), new RandomStream((ulong)turn, data.Site.Id, Purposes.Synthetic, 0));
        var spreads = Enumerable.Range(0, patients.Train[0].Covariates.Length)
            .Select(c => Spread.Of(patients.Train.Select(p => (double?)p.Covariates.Span[c])).Deviation ?? 0).ToArray();
        Example[] moved = [.. patients.Train.Select(p => p with
        {
            Covariates =
                spreads.Select((spread, c) => (float)(p.Covariates.Span[c] + (Movement * spread * stream.NextGaussian()))).ToArray(),
        })];
        return data with { WithTotals = _ => patients with { Train = moved } };
    }

    private static (UpdateLeak Leak, IReadOnlySet<string> Patients) Find(StudyProtocol protocol, IReadOnlyList<SiteData> seeds)
    {
        var shape = UpdateLayout.ShapeOf(protocol);
        var strategies = protocol.Plan.Methods.DistinctBy(m => (m.Spec.Optimiser, m.ProximalWeight, m.Strategy.HasControl, m.IsRegression))
            .ToList();
        var most = Math.Max(1, (shape.Input.Stage == Stage.Matrix ? MaxBagSteps : MaxTableSteps) / (strategies.Count * seeds.Count));
        var findings = new AttackFindings();
        foreach (var (index, data) in seeds.Index())
        {
            var patients = data.WithOwnSums().Train;
            findings.Begin(patients, shape);
            foreach (var method in strategies)
                Attack(method, protocol.Seeds[index], data, patients, most, findings);
        }

        return findings.Conclude();
    }

    private static void Attack(TrainingMethod method, ulong seed, SiteData data, IReadOnlyList<Example> patients, int maxSteps,
        AttackFindings findings)
    {
        var (protocol, shape, spec) = (method.Model, method.Shape, method.Optimiser);
        var schedule = new BatchSchedule(seed, data.Draws, patients.Count, protocol.Training.Batch);
        var steps = Math.Min(maxSteps, protocol.Training.RoundSteps > 0 ? protocol.Training.RoundSteps
            : protocol.Training.StepsOf(protocol.Training.RoundEpochs, schedule));
        var control = new float[shape.Manifest.TotalCount];
        if (method.Regression is { } regression)
        {
            // A gradient over all patients is attacked like an update; so is the change from one to the next.
            var (last, sent) = (new float[control.Length], 0);
            var draws = new Blur(data.Draws, data.Site.Id, 1, []);
            var noise = method.Protection == Protection.Perturbation ? PerturbedGradient.Noise / patients.Count : 0;
            RegressionFit.Run(protocol, regression, shape, [patients], seed, CancellationToken.None, exact =>
            {
                if (sent++ >= RunLength.Visits(protocol, regression))
                    return;
                var gradient = draws.AddToGradients(Array.ConvertAll(exact, g => (double)g), noise, new RunId("", method.Name, seed), sent);
                foreach (var layer in PatientLayer.Of(shape))
                {
                    findings.Match(shape, layer, Candidates(shape.Manifest, layer, control, gradient));
                    findings.Match(shape, layer, Candidates(shape.Manifest, layer, last, gradient));
                }

                last = gradient;
            });
            return;
        }

        using var trainer = new LocalTrainer(shape, protocol.Task, protocol.Training, spec, LearningOptions.Default);
        var (weights, state) = (shape.Manifest.InitialWeights(seed), (OptimiserState?)null);

        // While the clinical part learns alone, the layer on tiles has no update to attack.
        var firstStep = protocol.Model.ClinicalSteps ?? 0;
        for (var round = 0; round < protocol.Training.Rounds && (round == 0 || (round + 1) * steps <= maxSteps); round++)
        {
            var job = new TrainingJob
            {
                Weights = weights,
                State = spec.KeepState ? state : null,
                Examples = patients,
                Schedule = schedule,
                FirstStep = firstStep + ((long)round * steps),
                Steps = steps,
                TotalSteps = firstStep + ((long)protocol.Training.Rounds * steps),
                Correction = method.Strategy.Correct(weights.AsMemory(0, control.Length), control, control),
                Seed = seed,
                Draws = data.Draws,
            };
            var result = trainer.Train(job);
            var kept = KnownDecay.GetKeptShare(spec, job);
            var before = Array.ConvertAll(weights, w => (float)(w * kept));
            foreach (var layer in PatientLayer.Of(shape))
            {
                findings.Match(shape, layer, Candidates(shape.Manifest, layer, before, result.Weights));

                // A control variate is sent too. It is a plain gradient, which no optimiser has distorted.
                if (result.MeanGradient.Length > 0)
                    findings.Match(shape, layer, Candidates(shape.Manifest, layer, control, result.MeanGradient));
            }

            (weights, state) = (result.Weights, result.State);
        }
    }

    /// <summary>Recovers one row from each unit that has changed.</summary>
    private static IEnumerable<float[]> Candidates(ParameterManifest manifest, PatientLayer layer, float[] before, float[] after)
    {
        var (weight, bias) = (IndexOf(layer.Weight), IndexOf(layer.Bias));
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
