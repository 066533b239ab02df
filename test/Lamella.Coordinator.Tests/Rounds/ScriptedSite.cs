namespace Lamella.Coordinator.Tests;

/// <summary>
/// A peer at the other end of the line: its update is a pure function of site, round and model, unless the script says otherwise.
/// </summary>
internal sealed class ScriptedSite(string id, long samples)
{
    public Func<RoundOrder, float[], float[]> Delta { get; init; } = (order, model) =>
        [.. model.Select((w, i) => (float)Math.Sin(i + order.Round + id[0]) - (0.1f * w))];

    /// <summary>Gets its validation loss in a round; null for none.</summary>
    public Func<int, double?> HoldoutLoss { get; init; } = _ => null;

    /// <summary>Changes what it says of the update.</summary>
    public Func<UpdateSubmitted, UpdateSubmitted> Says { get; init; } = said => said;

    /// <summary>Changes the file.</summary>
    public Func<byte[], byte[]> Sends { get; init; } = bytes => bytes;

    /// <summary>Whether it answers in a round.</summary>
    public Func<int, bool> Answers { get; init; } = _ => true;

    /// <summary>The code of a failure in a round; null when it does its work.</summary>
    public Func<int, string?> Fails { get; init; } = _ => null;

    public SiteId Site { get; } = new(id);

    public long Samples => samples;

    /// <summary>Gets its masked file: the weighted delta, the change of the control where there is one, and the losses.</summary>
    public byte[] Update(RoundOrder order, float[] model, StudyState study)
    {
        var delta = Delta(order, model);
        var weight = study.Plan[order.Run.Strategy].Strategy.Weigh(samples);
        var update = order.ControlSha256 is null ? delta : [.. delta, .. delta.Select(d => -d)];
        var holdout = HoldoutLoss(order.Round);
        var losses = MaskedLayout.Encode(new UpdateMade("", 0, samples, 0, 10, 0.5, holdout, holdout is null ? 0 : 5, 0));
        double[] values = [.. update.Select(value => weight * value), .. losses];
        return Sends(MaskedFiles.Mask(Site, study.Attempt!.Keys, order.Attempt.Context.Hash, values));
    }
}
