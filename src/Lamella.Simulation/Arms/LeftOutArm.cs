namespace Lamella.Simulation;

/// <summary>
/// Trains a federated model without each hospital, and tests it there: what a hospital can expect that did not take part. Its test patients
/// are the same as for the other arms.
/// </summary>
internal sealed class LeftOutArm(Study study, OutputFolder folder, ArmTrainer trainer)
{
    private readonly StudyProtocol protocol = study.Protocol;

    /// <summary>Gets the arms of a seed.</summary>
    public static IEnumerable<ArmKey> Keys(StudyProtocol protocol, ulong seed) =>
        protocol.Baselines.LeftOut is true ? protocol.Strategies.Select(s => new ArmKey(ArmNames.LeftOut, s.Name, seed)) : [];

    /// <summary>Counts the rounds and passes of a seed, for the progress bar.</summary>
    public static int Units(StudyProtocol protocol)
    {
        var hospitals = protocol.Sites.Where(s => s.Role == SiteRole.Train).ToImmutableArray();
        var without = protocol with { Sites = [.. hospitals.Skip(1)] };
        return protocol.Baselines.LeftOut is not true ? 0
            : hospitals.Length * protocol.Plan.Methods.Sum(m => m.IsRegression ? 1 : RunLength.Rounds(without, m.Spec));
    }

    /// <summary>Trains and tests the models of a seed.</summary>
    public async Task TrainAsync(ulong seed, StudyData data, CancellationToken cancellation)
    {
        foreach (var key in Keys(protocol, seed).Where(k => !File.Exists(folder.PathOf(ArmRunner.RecordFile(k)))))
        {
            // The setting was chosen on training patients of all hospitals, as for the federated model.
            var chosen = ArmRecord.Read(folder.PathOf(ArmRunner.RecordFile(key with { Arm = ArmNames.Federated })))!.Setting;
            var setting = SettingTuner.SettingsOf(protocol).First(s => chosen is null || s.Name == chosen);
            var (rows, rounds) = (new List<PredictionRow>(), 0);
            foreach (var (hospital, place) in data.Training.Select((h, i) => (h, i)))
            {
                var variant = study.With(Without(hospital.Site.Id, setting, key));
                var part = folder.Enter("state", "left-out", $"{key.FileName}-{hospital.Site.Id}");
                var trained = ArmKey.OfSameModel(key with { Arm = ArmNames.Federated }, variant.Protocol);
                await trainer.TrainAsync(variant, StudyDataLoader.Load(variant, [seed]), part, new ArmSelection(trained.Equals),
                    cancellation);
                var tested = hospital.Test.Select(e => e.PatientId).ToHashSet();
                rows.AddRange(part.ReadPredictions(trained).TestRows(ScopeNames.Site(hospital.Site.Id)).Where(r => tested.Contains(r.Id))
                    .Select(r => r with { Group = data.GroupOf(place, r.Group) }));
                rounds = Math.Max(rounds, ArmRecord.Read(part.PathOf(ArmRunner.RecordFile(trained)))!.Rounds);
            }

            PredictionsCsv.Write(Path.Combine(folder.FullName, PredictionsCsv.FolderName),
                new PredictionTable(key.Arm, key.Strategy, seed, [.. rows]), protocol.Task);
            folder.Write(ArmRunner.RecordFile(key), new ArmRecord(key, rounds, 0, null, [], RunStatus.Completed, [], [], chosen).Write);
        }
    }

    /// <summary>Gets a protocol in which a hospital is only tested on.</summary>
    private StudyProtocol Without(SiteId hospital, TuneSetting setting, ArmKey key) => setting.ApplyTo(protocol).Plan.Without(hospital) with
    {
        Seeds = [key.Seed],
        Baselines = setting.Baselines with
        {
            Pooled = true,
            FineTuned = null,
            LeftOut = null,

            // The tally of a test set would look for the hospitals' own models, which this part does not train.
            Local = setting.Baselines.Local && protocol.Split is not CrossValidation { TestSet: true },
        },
    };
}
