using System.Reflection;
using System.Text.Json.Serialization.Metadata;

namespace Lamella.Federation.Tests;

/// <summary>Every name that a ledger can contain belongs to a format, and a released format never changes.</summary>
public sealed class LedgerFormatTests
{
    /// <summary>The first digits of the hash of each format's names. Add one for a new format; never change one that is released.</summary>
    private static readonly string[] Fingerprints =
        ["9310bc2f2f63", "659e69bb716e", "6de612ed2f70", "a2351b30cb04", "ca0f9559e9db", "857823a4cfd2", "146e218b0291"];

    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    /// <summary>Texts that come from a closed set, although they are not enums.</summary>
    private static readonly Dictionary<string, IEnumerable<string>> Choices = new()
    {
        ["extraction.leaveOut"] = ContractWords.Defects,
        ["extraction.precision"] = ContractWords.Precisions,
        ["extraction.scaling"] = ContractWords.Scalings.Keys,
        ["extraction.tissue"] = ContractWords.TissueMethods,
        ["metrics.name"] = MetricNames.All,
        ["model.head"] = HeadPresets.Names,
        ["model-scored.arm"] = ConstantsOf(typeof(ArmNames)).Where(ArmNames.IsScoredBySites),
        ["study-proposed.metrics"] = ConstantsOf(typeof(SiteMetrics)),
    };

    private static readonly StudyProtocol Plain = SampleStudy.Of("plain", [new SiteId("north")]);

    private static readonly Dictionary<string, (int Format, StudyProtocol Protocol)> Studies = new()
    {
        [""] = (1, Plain with { Split = new FoldSplit(5, Seed: 1), Title = "models" }),
        [FormatNames.FoldsWithoutSeed] = (2, Plain with { Split = new FoldSplit(5) }),
        ["strategies.kind: lbfgs"] = (2, Plain with { Strategies = [new LbfgsSpec { Name = "fit" }] }),
        ["strategies.kind: custom"] = (4, Plain with { Strategies = [new CustomStrategySpec { Name = "own", Description = "a mean" }] }),
        ["primary"] = (3, Plain with { Primary = "fedavg" }),
        ["split.validationShare"] = (3, Plain with { Split = new ColumnSplit { ValidationShare = 0.2 } }),
        ["model.head: attention"] = (3, Plain with { Model = HeadPresets.Create("attention") }),
        ["model.clinicalSpeed"] = (3, Plain with { Model = Plain.Model with { ClinicalSpeed = 10 } }),
        ["earlyStopping.minRounds"] = (3, Plain with
        {
            Training = Plain.Training with { EarlyStopping = new(StoppingData.SiteHoldout, 0.2, 3) { MinRounds = 5 } },
        }),
    };

    public static TheoryData<string> Names => [.. Studies.Keys];

    [Fact]
    public void A_new_event_key_or_value_needs_a_new_format()
    {
        var names = Derived(typeof(LedgerEvent)).SelectMany(e => OfObject(e.Type, e.Kind, e.Kind, FormatNames.FormatOf(e.Kind), []))
            .Concat(OfObject(typeof(StudyProtocol), "", "protocol", LedgerFormat.First, []));

        var found = names.GroupBy(n => n.Format, n => n.Path).OrderBy(g => g.Key)
            .Select(paths => ProtocolEncoding.HashText(string.Join('\n', paths.Order(StringComparer.Ordinal)))[..12]).ToList();

        Assert.True(found.SequenceEqual(Fingerprints), "The names of a ledger format have changed, which would stop older sites. List what "
            + $"is new in {nameof(FormatNames)}, under a format that is not released yet, and record only that format's fingerprint. "
            + $"Found: {string.Join(", ", found)}");
        Assert.Equal(Fingerprints.Length, LedgerFormat.Current);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void A_proposal_needs_the_format_of_its_newest_name(string name)
    {
        var (number, protocol) = Studies[name];
        var study = ProtocolEncoding.Hash(protocol);

        var format = LedgerFormat.Of(new StudyProposed(study, Encoding.UTF8.GetString(ProtocolEncoding.Encode(protocol)), "a", [], "b"));

        Assert.Equal((number, study, name), (format.Number, format.Study, string.Concat(format.Names.Keys)));
    }

    [Fact]
    public void Other_events_have_a_format_too()
    {
        var (site, run) = (new SiteId("north"), new RunId(LedgerHash.Zero, "fedavg", 1));
        var score = new ModelScored(site, 1, Head.Empty, run, ArmNames.Federated, LedgerHash.Zero, 10, "", []);
        var difference = new SiteDifference([0.1], 0.01, false);
        LedgerEvent[] events = [score, score with { Difference = difference }, score with { OverClinical = difference }];

        Assert.Equal([1, 2, 3], events.Select(e => LedgerFormat.Of(e).Number));
        Assert.Equal(run.ProtocolSha256, LedgerFormat.Of(score).Study);
        Assert.Null(LedgerFormat.Of(new SiteReturned(site)).Study);
    }

    private static IEnumerable<string> ConstantsOf(Type type) =>
        type.GetFields(BindingFlags.Public | BindingFlags.Static).Where(f => f.IsLiteral).Select(f => (string)f.GetRawConstantValue()!);

    private static IEnumerable<(Type Type, string Kind)> Derived(Type type) =>
        Options.GetTypeInfo(type).PolymorphismOptions?.DerivedTypes.Select(d => (d.DerivedType, (string)d.TypeDiscriminator!)) ?? [];

    /// <summary>Lists every path below an object. A path has the newest format of the names along it.</summary>
    private static IEnumerable<(string Path, int Format)> OfObject(Type type, string key, string path, int format,
        ImmutableHashSet<Type> above) => above.Contains(type) ? [] : Options.GetTypeInfo(type).Properties.Where(p => p.Get is not null)
        .SelectMany(p =>
        {
            var name = WrittenNames.OfKey(key, p.Name);
            return OfValue(p.PropertyType, p.Name, name, $"{path}.{p.Name}{(p.IsGetNullable ? "?" : "")}",
                Math.Max(format, FormatNames.FormatOf(name)), above.Add(type));
        }).Append((path, format));

    private static IEnumerable<(string Path, int Format)> OfValue(Type type, string key, string name, string path, int format,
        ImmutableHashSet<Type> above)
    {
        if (type.IsGenericType)
            return OfValue(type.GetGenericArguments()[^1], key, name, path, format, above);
        if (Derived(type).Any())
            return Derived(type).SelectMany(d => OfObject(d.Type, key, $"{path}({d.Kind})", With($"{key}.kind", d.Kind), above));
        if (Options.GetTypeInfo(type).Kind == JsonTypeInfoKind.Object)
            return OfObject(type, key, path, format, above);
        var values = type.IsEnum ? Enum.GetNames(type).Select(JsonNamingPolicy.CamelCase.ConvertName) : Choices.GetValueOrDefault(name, []);
        return values.Select(value => ($"{path}={value}", With(name, value))).Append((path, format));

        int With(string of, string value) => Math.Max(format, FormatNames.FormatOf(WrittenNames.OfValue(of, value)));
    }
}
