using System.Runtime.InteropServices;

namespace Lamella.Coordinator;

/// <summary>Sends a small model to the sites of its round ahead of the entry that publishes it, which saves them a request.</summary>
internal sealed class SmallModels(IBlobStore blobs, SiteConnections connections, CoordinatorMetrics meters) : ILedgerListener
{
    public void OnEvent(LedgerEvent e, FederationState state, bool isNew)
    {
        if (!isNew || e is not ModelPublished { Bytes: <= SmallFiles.MaxFileBytes } published)
            return;
        var run = state.RunOf(published.Run);

        // Sites compute the models of a masked regression themselves, and the rounds of a tally share one model.
        if (state.StudyOf(run.Run).Plan[run.Run.Strategy].RepeatsSteps || run.Masks?.TallyRounds > 0)
            return;
        var round = run.CurrentRound!;
        if (Read(round.Base, published.Bytes) is not { } model)
            return;
        foreach (var site in round.Sites.Values.Where(s => s.Stage == SiteStage.Invited))
        {
            if (connections.Offer(site.Site, model))
                meters.Sent(model.Length);
        }
    }

    private ImmutableArray<byte>? Read(string sha256, long length)
    {
        try
        {
            using var blob = blobs.OpenSlices(sha256);
            var content = new byte[length];
            blob.Read(content, 0);
            return ImmutableCollectionsMarshal.AsImmutableArray(content);
        }
        catch (Exception fault) when (fault is LamellaException or IOException)
        {
            // The sites download it, and get the error there.
            return null;
        }
    }
}
