namespace Lamella.Worker;

/// <summary>What a site computes in one kind of round.</summary>
internal interface IRoundWork
{
    /// <summary>Counts the patients behind the update. A committed one is sent again only while their number is the same.</summary>
    long CountPatients(SiteRound round) => round.Patients.Train.Count;

    CreatedUpdate Run(SiteRound round);
}

/// <param name="State">The site's state after the round; null if the round does not change it.</param>
internal sealed record CreatedUpdate(Action<Stream> Write, UpdateMade Report, SiteTrainingState? State = null)
{
    /// <summary>Gets the report of sums that rest on no training step.</summary>
    public static UpdateMade OfSums(long patients) => new(Update: "", Bytes: 0, Samples: patients, FirstStep: 0, Steps: 0,
        Loss: null, HoldoutLoss: null, HoldoutSamples: 0, BytesReceived: 0);
}
