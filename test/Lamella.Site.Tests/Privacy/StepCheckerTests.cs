namespace Lamella.Site.Tests;

/// <summary>A site computes no gradient at a model that the coordinator has chosen; such models rebuild rows (RebuiltRowsTests).</summary>
public sealed class StepCheckerTests
{
    private static readonly SiteId[] Sites = [new("north"), new("port"), new("river")];

    private static readonly StudyProtocol Protocol = SampleStudy.Of("steps", Sites, variables: 2) with
    {
        Strategies = [new LbfgsSpec { Name = "lbfgs" }],
        SecureAggregation = new() { Blur = false },
    };

    private static readonly RunId Run = new(ProtocolEncoding.Hash(Protocol), "lbfgs", 1);
    private static readonly MaskedLayout Layout = Protocol.Plan[Run.Strategy].Layout;
    private static readonly FitPlan Fits = Layout.Fits!;

    private readonly Dictionary<string, byte[]> blobs = [];

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void The_model_that_follows_from_the_sums_passes_and_the_first_chosen_one_is_refused(int round)
    {
        var previous = round == 1 ? null : CloseFirstRound();
        var honest = previous is null ? Fits.Encode(Fits.Start(Run.Seed)) : MaskedStep.Compute(Layout, previous, [], Open).Files;
        Check(round, honest, previous);

        var chosen = Fits.Encode(Fits.Start(Run.Seed) with { Weights = [1e5f, 0, -3e5f] });
        Assert.ThrowsCode(ErrorCodes.SumInvalid, () => Check(round, chosen, previous), $"The model of round {round}");

        // Sites compute at the fits, so an honest model beside chosen fits must fail too.
        Assert.ThrowsCode(ErrorCodes.SumInvalid, () => Check(round, honest.SetItem(1, chosen[1]), previous));
    }

    private void Check(int round, ImmutableArray<byte[]> files, RoundState? previous)
    {
        var current = Publish(round, files);
        var run = new RunState(Run) { CurrentRound = current, Masks = new MaskedRun(1) { Previous = previous } };
        new StepChecker().Require(new RoundOrder(Run, round, RoundKind.Training, current.Base, current.ServerState[0], null, 2, [])
        {
            Attempt = new AttemptOrder(1, Sites.Length, [], KeepsState: false) { Run = run },
        }, Protocol, Open);
    }

    /// <summary>Gets a first round in which every site has sent a masked gradient.</summary>
    private RoundState CloseFirstRound()
    {
        var keys = Sites.ToDictionary(site => site,
            site => new MaskKey(MaskKey.ToSecret(SHA256.HashData(Encoding.UTF8.GetBytes(site.Value)))));
        ImmutableArray<CountedUpdate> updates = [.. Sites.Select(site =>
        {
            using var file = new MemoryStream();
            var masks = keys[site].Agree(site, keys.ToDictionary(key => key.Key, key => key.Value.PublicKey));
            using (var writer = masks.Open(file, LedgerBuilder.CreateBlobName("context"), Layout.CountOf(RoundKind.Training)))
                writer.Write<double>([3, -1, 2, .. new double[MaskedLayout.LossValues]]);
            return new CountedUpdate(site, 1, Store(file.ToArray()), 100, 1.0 / Sites.Length);
        })];
        foreach (var key in keys.Values)
            key.Dispose();
        return Publish(1, Fits.Encode(Fits.Start(Run.Seed))) with { Contributions = updates };
    }

    private RoundState Publish(int round, ImmutableArray<byte[]> files) =>
        new(round, RoundKind.Training, Store(files[0]), [.. files.Skip(1).Select(Store)]);

    private string Store(byte[] file)
    {
        var hash = Convert.ToHexStringLower(SHA256.HashData(file));
        blobs[hash] = file;
        return hash;
    }

    private Stream Open(string hash) => new MemoryStream(blobs[hash]);
}
