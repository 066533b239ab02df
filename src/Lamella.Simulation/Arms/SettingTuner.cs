namespace Lamella.Simulation;

/// <summary>Chooses the settings of each arm by inner cross-validation on its training patients, and trains the arm with them.</summary>
/// <remarks>
/// A choice on test patients would flatter the result. The loss decides, because it tells settings apart better than an AUC in
/// small folds. Only simulations tune, because each inner fold would be one more release. Test inputs can enter the sums for
/// scaling.
/// </remarks>
internal sealed class SettingTuner(Study study, TuneSpec tune, OutputFolder folder, ArmTrainer trainer)
{
    /// <summary>Name of the protocol's own settings.</summary>
    public const string Own = "as in the protocol";

    private readonly StudyProtocol protocol = study.Protocol;

    /// <summary>Gets the settings, from simple to complex.</summary>
    private readonly ImmutableArray<TuneSetting> settings = SettingsOf(study.Protocol);

    /// <summary>Gets the settings of a protocol: its own first.</summary>
    public static ImmutableArray<TuneSetting> SettingsOf(StudyProtocol protocol) =>
    [
        new(Own, protocol.Inputs, protocol.Model, protocol.Training, protocol.Strategies, protocol.Baselines),
        .. protocol.Tune?.Settings ?? [],
    ];

    /// <summary>Gets the file with the choices under a seed.</summary>
    public static string ChoicesFile(ulong seed) => Path.Combine("state", "tuning", $"seed{seed}.json");

    /// <summary>Trains the arms of a seed.</summary>
    public async Task TrainAsync(ulong seed, CancellationToken cancellation)
    {
        foreach (var group in (await ChooseAsync(seed, cancellation)).GroupBy(c => c.Chosen))
        {
            var keys = group.Select(c => new ArmKey(c.Arm, c.Strategy, seed)).ToHashSet();
            if (keys.All(k => File.Exists(folder.PathOf(ArmRunner.RecordFile(k)))))
                continue;
            var (setting, part) = (settings[group.Key], folder.Enter("state", "settings", $"seed{seed}-{group.Key}"));
            var variant = study.With(setting.ApplyTo(protocol) with { Seeds = [seed] });
            await trainer.TrainAsync(variant, StudyDataLoader.Load(variant, [seed]), part, new ArmSelection(keys.Contains, setting.Name),
                cancellation);
            foreach (var key in keys.SelectMany(k => k.WithFineTuned(variant.Protocol)))
                part.CopyArm(key, folder);
        }
    }

    /// <summary>Chooses the settings of a seed's arms, or reads an earlier choice.</summary>
    private async Task<List<ArmChoice>> ChooseAsync(ulong seed, CancellationToken cancellation)
    {
        var file = folder.PathOf(ChoicesFile(seed));
        if (File.Exists(file))
            return JsonSerializer.Deserialize<List<ArmChoice>>(File.ReadAllBytes(file))!;
        var arms = ArmRunner.TrainedArms(protocol, seed).ToList();
        var losses = arms.ToDictionary(a => a.Key, _ => new List<double[]?>());
        var parts = folder.Enter("state", "tuning", $"seed{seed}");
        foreach (var (setting, i) in settings.Select((s, i) => (s, i)))
        {
            var part = parts.Enter($"{i}");
            var variant = study.With(InnerProtocol(setting, seed));
            var trained = arms.ToDictionary(a => a.Key, a => ArmKey.OfSameModel(a.Key, variant.Protocol));
            var wanted = trained.Values.Select(k => (k.Arm, k.Strategy)).ToHashSet();
            await trainer.TrainAsync(variant, StudyDataLoader.Load(variant, variant.Protocol.Seeds), part,
                new ArmSelection(k => wanted.Contains((k.Arm, k.Strategy)), setting.Name, IsTrial: true), cancellation);
            foreach (var (arm, key) in trained)
                losses[arm].Add(LossesOf(part, key));
        }

        var choices = arms.ConvertAll(a => Choose(a.Key, losses[a.Key]));
        folder.Write(ChoicesFile(seed), stream => JsonSerializer.Serialize(stream, choices));
        Directory.Delete(parts.FullName, recursive: true);
        return choices;
    }

    private ArmChoice Choose(ArmKey key, List<double[]?> losses)
    {
        var chosen = SettingChoice.Choose(losses);
        if (chosen < 0)
            throw new LamellaException(ErrorCodes.TrainingDiverged, $"{key.Label}: the model cannot be trained with any of the settings.",
                "Add settings with a lower learning rate to 'tune', or scale the inputs (standardise: declared).");
        return new ArmChoice(key.Arm, key.Strategy, key.Seed,
            [.. settings.Zip(losses, (s, l) => new SettingLoss(s.Name, l is null ? null : l.Average()))], chosen);
    }

    /// <summary>Gets a protocol that divides the training patients of a seed into folds, and never opens its test patients.</summary>
    private StudyProtocol InnerProtocol(TuneSetting setting, ulong seed) => setting.ApplyTo(protocol) with
    {
        Seeds = [.. Enumerable.Range(0, tune.Folds).Select(fold => (ulong)fold)],
        Sites = [.. protocol.Sites.Where(s => s.Role == SiteRole.Train)],
        Split = new FoldSplit(tune.Folds, seed, new OuterSplit(protocol.Split, seed)),
        Baselines = setting.Baselines with { Pooled = true, FineTuned = null },
    };

    /// <summary>Gets the losses of all patients in the inner folds, in one order for all settings; null if training failed.</summary>
    private double[]? LossesOf(OutputFolder part, ArmKey arm)
    {
        var losses = new List<double>();
        for (var fold = 0; fold < tune.Folds; fold++)
        {
            var key = arm with { Seed = (ulong)fold };
            if (!File.Exists(part.PathOf(ArmRunner.RecordFile(key))))
                return null;
            var table = part.ReadPredictions(key);
            var own = ArmNames.SiteOf(arm.Arm);
            foreach (var site in table.Rows.Select(r => r.Site).Distinct().Where(s => own is null || s.Value == own).Order())
                losses.AddRange(SettingChoice.Losses(protocol.Task, PredictionTable.Score(table.TestRows(ScopeNames.Site(site)))));
        }

        return [.. losses];
    }
}
