namespace Lamella.Bench;

/// <summary>What the guarantee costs the ordinary studies, and what an attack still finds.</summary>
internal sealed class GuaranteeBenchmark : IBenchmark
{
    private const int Draws = 40;

    /// <summary>The epsilon of a mu of 100, at which the attack must work.</summary>
    private static readonly double Unprotected = PrivacyAccountant.GetEpsilon(100 * 100, PrivacySpec.Delta);

    /// <summary>The least mean figure of each study over all its patients.</summary>
    private static readonly Dictionary<string, double> Targets = new()
    {
        ["tcga-breast"] = 0.857,
        ["tcga-tp53"] = 0.756,
        ["tcga-kidney"] = 0.972,
        ["tcga-survival"] = 0.688,
        ["heart"] = 0.876,
        ["mama-mia-cohorts"] = 0.704,
    };

    public string Name => "guarantee";

    public string Summary => "the exact figures of drafted studies at epsilon 5 over 40 draws of the noise, with controls and an attack";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var rows = new List<BenchmarkRow>();
        var loaded = new Dictionary<string, LoadedStudy>();
        foreach (var (name, target) in Targets)
        {
            if (LoadAsync(name, Path.Combine(scratch, name)).GetAwaiter().GetResult() is not { } study)
                return [BenchmarkRow.Plain($"{Name}/skipped, because the data lack {name}", null, "")];
            loaded[name] = study;
            var all = study.WithoutTestSet();
            var mean = all.Measure();
            var shuffled = Enumerable.Range(1, Draws).Average(draw => PrivateTrial.Measure(all.Method, all.Shuffle(draw), (ulong)draw));
            rows.Add(BenchmarkRow.Plain($"{Name}/{name}", mean, $"at least {target}") with { Met = mean >= target });
            var isChance = shuffled is >= 0.48 and <= 0.52;
            rows.Add(BenchmarkRow.Plain($"{Name}/{name}, shuffled", shuffled, "0.48 to 0.52") with { Met = isChance });
            if (all.Method.Model.Inputs.Bags is not null)
                rows.AddRange(Attack($"{Name}/{name}", all));
        }

        var heart = loaded["heart"];
        var burdened = heart.WithSlidesOf(loaded["tcga-kidney"]);
        var lostOnAll = heart.WithoutTestSet().Measure() - burdened.WithoutTestSet().Measure();
        rows.Add(BenchmarkRow.AtMost($"{Name}/heart, lost by useless slides", lostOnAll, "AUC", 0.005));
        rows.Add(BenchmarkRow.AtMost($"{Name}/heart, the same on its test set", heart.Measure() - burdened.Measure(), "AUC", 0.005));
        return rows;
    }

    private static IEnumerable<BenchmarkRow> Attack(string name, LoadedStudy study)
    {
        var risk = new PrivateAttack(study.Method, study.Patients).Measure(seed: 1);
        var control = new PrivateAttack(study.Method.WithEpsilon(Unprotected), study.Patients).Measure(seed: 1).FromSums;
        yield return BenchmarkRow.AtMost($"{name}, members recognised", risk.FromSums, "%", 30);
        yield return BenchmarkRow.AtMost($"{name}, outcomes beyond prediction", risk.Outcomes!.OfMembers - risk.Outcomes.OfOthers, "points",
            8);
        yield return BenchmarkRow.Plain($"{name}, members at mu 100", control, "%, at least 95") with { Met = control >= 95 };
    }

    private static async Task<LoadedStudy?> LoadAsync(string name, string folder)
    {
        var series = OrdinaryStudies.All.First(candidate => candidate.Studies.Any(study => study.Name == name));
        if (RealData.Find(series.Source) is not { } source)
            return null;
        Directory.CreateDirectory(folder);
        var data = await series.PrepareAsync(new RawData(source, folder, new DemoTerminal(TextWriter.Null), CancellationToken.None));
        var draft = new DraftedStudy(Cli.Commands.All, Path.Combine(folder, "study.yaml"), data.Folder);
        draft.Draft([.. data.Options, .. series.Studies.First(study => study.Name == name).Options]);

        var loaded = Study.Load(draft.File, draft.Data, ["privacy.epsilon=5"]);
        var protocol = loaded.Protocol;
        var method = (PrivateTraining)protocol.Plan.Methods[0];
        var examples = protocol.Sites
            .SelectMany(site => new SiteDataLoader(protocol, site, loaded.Sites[site.Id]).Load(protocol.Seeds[0]).WithTotals(null).All)
                .ToList();
        return new LoadedStudy(method, FitPatients.Read(method, examples));
    }

    private sealed record LoadedStudy(PrivateTraining Method, List<FitPatient> Patients)
    {
        public double? Measure() => Enumerable.Range(1, Draws).Average(draw => PrivateTrial.Measure(Method, Patients, (ulong)draw));

        public LoadedStudy WithoutTestSet() => this with { Patients = Patients.ConvertAll(patient => patient with { IsHeldOut = false }) };

        /// <summary>Gives each patient the inputs of another.</summary>
        public List<FitPatient> Shuffle(int seed)
        {
            var others = Patients.ToArray();
            new RandomStream((ulong)seed, "", "shuffle", 0).Shuffle(others.AsSpan());
            return [.. Patients.Zip(others, (patient, other) => patient with { Row = other.Row })];
        }

        public LoadedStudy WithSlidesOf(LoadedStudy other)
        {
            var bags = other.Method.Model.Inputs.Bags!;
            var protocol = Method.Model with { Inputs = Method.Model.Inputs with { Bags = bags, Fusion = Fusion.Early } };
            var patients = Patients.Zip(other.Shuffle(seed: 1),
                (own, lent) => own with { Row = (float[])[.. lent.Row.Span[..bags.Dimension], .. own.Row.Span] });
            return new LoadedStudy((PrivateTraining)protocol.Plan.Methods[0], [.. patients]);
        }
    }
}
