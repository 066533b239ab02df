namespace Lamella.Simulation;

/// <summary>The simulation that has trained the model of a passport. Its rosters know the training patients.</summary>
internal sealed record ModelOrigin(string Results, ulong Seed)
{
    /// <summary>The deepest passport of a study's results is in <c>by-model/NAME/earlier/DATE/passport</c>.</summary>
    private const int MaxDepth = 5;

    /// <returns>Null if the passport lies in no simulation's results.</returns>
    public static ModelOrigin? Find(string passport)
    {
        var results = new DirectoryInfo(RealPath.Of(passport)).Parent;
        for (var depth = 1; depth <= MaxDepth && results is not null; depth++)
        {
            if (OutputFolder.IsStarted(results.FullName))
                return new ModelOrigin(results.FullName, PassportFolder.Open(passport).Passport.Seed);
            results = results.Parent;
        }

        return null;
    }

    public IEnumerable<string> ListTrainedSlides() =>
        SimulatedRosters.ReadAll(Results).SelectMany(roster => roster.ListTrainedSlides(Seed));

    /// <summary>Lists the ids of the training patients.</summary>
    public IEnumerable<string> ListTrainedIds() =>
        SimulatedRosters.ListPatients(Results).Where(own => own.Trains).Select(own => own.Id);
}
