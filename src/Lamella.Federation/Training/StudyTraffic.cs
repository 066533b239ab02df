namespace Lamella.Federation;

/// <summary>
/// The maximum amount of data that a training site exchanges in one attempt of a study; without status reports and ledger
/// entries (some kilobytes for each hospital and round).
/// </summary>
/// <param name="ParameterCount">Number of shared parameters.</param>
/// <param name="MaxUpdateBytes">Size of the largest update or file of sums, in bytes.</param>
/// <param name="UpdateCount">Number of updates and files of sums.</param>
/// <param name="BytesUp">Size of them all, in bytes.</param>
/// <param name="BytesDown">Size of all files that the site downloads, in bytes.</param>
internal sealed record StudyTraffic(long ParameterCount, long MaxUpdateBytes, long UpdateCount, long BytesUp, long BytesDown)
{
    /// <summary>Gets the attempts that one approval covers. Each can repeat the whole traffic.</summary>
    internal int Attempts { get; init; } = 1;

    /// <summary>Computes the volume of a study in which no run ends early.</summary>
    public static StudyTraffic Of(StudyProtocol protocol)
    {
        var methods = protocol.Plan.Methods;
        var encoder = protocol.Inputs.Bags?.Extraction?.Weights is { Travels: true } weights ? weights.Bytes : 0;
        return new StudyTraffic(
            UpdateLayout.Parameters(protocol),
            methods.Max(m => Math.Max(m.UpdateBytes, m.Releases.Sum(r => r.Bytes) - m.UpdateBytes)),
            methods.Sum(m => m.TrainedRuns * m.Releases.Sum(r => r.Count)),
            RunLength.BytesOfSite(protocol),
            long.CreateSaturating(encoder + methods.Sum(SumDownloads)))
        {
            Attempts = Math.Max(1, protocol.Plan.Sum.Attempts),
        };
    }

    /// <summary>Gets what some bytes of one attempt can become under one approval.</summary>
    internal long OverAllAttempts(long bytes) => long.CreateSaturating((Int128)bytes * Attempts);

    /// <summary>A site keeps a run's files for as long as the run needs them, so it downloads each at most once.</summary>
    private static double SumDownloads(TrainingMethod method)
    {
        double model = new VectorFormat(method.Shape.Finished, [""]).Length;
        var control = method.Layout.Fits?.WeightsBytes ?? (method.Strategy.HasControl ? model : 0);
        var published = model + control + RunLength.SumsBytes(method.Model);

        // A site that repeats the steps computes these files, but a coordinator of 0.4.0 sends small models unasked.
        var ofOrder = method.RepeatsSteps ? model : model + control;
        var once = published - ofOrder;
        var ofRun = once + method.Releases.Sum(release => release.Count * (ofOrder + GetCheckedBytes(method, release)));

        // Each seed's finished model is fetched once more, to be tested.
        return (method.TrainedRuns * ofRun) + (method.Plan.Study.Seeds.Length * published);
    }

    /// <summary>Gets the size of the updates from which a site repeats a round's step (<see cref="MaskedRun.GetPreviousFiles"/>).</summary>
    private static double GetCheckedBytes(TrainingMethod method, Release release)
    {
        if (release.Kind == RoundKind.Tally)
            return (double)method.Plan.Recipe.SummingSites.Length * release.Bytes;
        return method.RepeatsSteps ? (double)method.Plan.Study.MainSites.Length * release.Bytes : 0;
    }
}
