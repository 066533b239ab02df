namespace Lamella.Site;

/// <summary>
/// Finds what in the ledger is based on one patient: updates that used them for training, rounds with those updates, all later models, the
/// report's totals, and metrics. Only the hospital can know this, because it needs the site's own records. Entries must be passed in order.
/// </summary>
/// <param name="patient">The patient's id, as in the hospital's table.</param>
internal sealed class PatientTrace(SiteFolder folder, SiteId site, string patient)
{
    private readonly CohortStore cohorts = new(folder);
    private readonly UpdateOrigins origins = new(folder);
    private readonly PurgeRecords purges = new(folder);
    private readonly HashSet<string> purged = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (ImmutableArray<UpdateOrigin> Made, IReadOnlyList<DrawnPatients> Drawn)> made = new(
        StringComparer.Ordinal);
    private readonly HashSet<string> updates = new(StringComparer.Ordinal);
    private readonly HashSet<RunId> runs = [];
    private readonly HashSet<string> models = new(StringComparer.Ordinal);
    private readonly HashSet<RunId> inTally = [];
    private readonly HashSet<RunId> counted = [];
    private readonly HashSet<RunId> sentModels = [];

    /// <summary>Gets the number of updates, models and runs.</summary>
    public (int Updates, int Models, int Runs) Counts => (updates.Count, models.Count, runs.Count);

    /// <summary>Gets whether a report's totals count the patient, although she did not train its model.</summary>
    public bool IsCountedAsTested => counted.Count > 0;

    /// <summary>Gets the studies that cannot be traced because their records were purged.</summary>
    public IReadOnlyCollection<string> PurgedStudies => purged;

    /// <summary>Gets whether an entry is based on the patient.</summary>
    public bool IsAffected(LedgerEntry entry) => Rests(EventEncoding.Decode(entry.Body.AsSpan()));

    private bool Rests(LedgerEvent e)
    {
        switch (e)
        {
            case RoundOpened { Kind: RoundKind.Tally } x:
                inTally.Add(x.Run);
                return false;
            case RoundOpened x:
                inTally.Remove(x.Run);
                return false;
            case UpdateSubmitted x:
                return x.Site == site && Contains(x);
            case UpdateAccepted x:
                return updates.Contains(x.Update);
            case UpdateLate x:
                return updates.Contains(x.Update);
            case UpdateRejected x:
                return updates.Contains(x.Update);
            case RoundClosed x:
                return x.Contributions.Any(c => updates.Contains(c.Update)) && (runs.Add(x.Run) || true);
            case RoundAggregated { Totals.Tally: not null } x when counted.Contains(x.Run):
                return true;
            case RoundAggregated x:
                return runs.Contains(x.Run) && (models.Add(x.Model) || true);
            case RunEnded x:
                return runs.Contains(x.Run);
            case ModelScored x:
                return x.Site == site && WasIn(x.Run, x.Model) is { Trains: var trains, Tests: var tests }
                    && (tests || (x.Arm != ArmNames.Federated && trains));
            case OwnModelSent x:
                if (x.Site != site || !IsIn(x.Run, x.File).Trains)
                    return false;
                sentModels.Add(x.Run);
                return true;
            case OwnModelsTested x:
                return sentModels.Contains(x.Run) || (x.Site == site && IsIn(x.Run, "").Tests);
            case TilesReviewed x:
                return x.Site == site && IsIn(x.Run, "").Tests;
            default:
                return false;
        }
    }

    /// <summary>Gets whether a file of this site is based on the patient. Those of the totals also count the test patients.</summary>
    private bool Contains(UpdateSubmitted file)
    {
        var (trains, tests) = IsIn(file.Run, file.Update);
        if (trains)
        {
            updates.Add(file.Update);
            return true;
        }

        if (!tests || !inTally.Contains(file.Run))
            return false;
        counted.Add(file.Run);
        return true;
    }

    /// <summary>
    /// Gets whether the patient was in the training or test set of an update. The first record counts, because a repeated update has the
    /// same bytes. Without a record, the patient counts as included.
    /// </summary>
    private (bool Trains, bool Tests) IsIn(RunId run, string what) => SidesOf(run, Origins(run).FirstOrDefault(o => o.What == what));

    /// <summary>Gets the same for a scored model, from all its records, because scores may be computed again.</summary>
    private (bool Trains, bool Tests) WasIn(RunId run, string what)
    {
        var all = Origins(run).Where(o => o.What == what).Select(o => SidesOf(run, o)).ToList();
        return all.Count == 0 ? SidesOf(run, null) : (all.Exists(x => x.Trains), all.Exists(x => x.Tests));
    }

    private ImmutableArray<UpdateOrigin> Origins(RunId run)
    {
        var study = run.ProtocolSha256;
        if (!made.TryGetValue(study, out var known))
            made[study] = known = ([.. origins.Of(study).SelectMany(o => o)], origins.DrawnOf(study));
        return known.Made;
    }

    private (bool Trains, bool Tests) SidesOf(RunId run, UpdateOrigin? origin)
    {
        var study = run.ProtocolSha256;
        if (purges.Contains(study))
        {
            purged.Add(study);
            return (false, false);
        }

        var drawn = made[study].Drawn.Where(d => d.Seed == run.Seed && (origin is null || d.Fingerprint == origin.Fingerprint)).ToList();
        if (origin is not null && cohorts.Find(origin.Cohort) is { } cohort)
        {
            return cohort.Exclusions.Take(origin.LeftOut).Any(x => x.Patient == patient) ? (false, false)
                : drawn.Count == 0 ? (true, true)
                : Sides(drawn, cohort.NameOf(patient));
        }

        return drawn.Count == 0 ? (true, true) : cohorts.List().Select(c => Sides(drawn, c.NameOf(patient)))
            .Aggregate((false, false), (x, y) => (x.Item1 || y.Trains, x.Item2 || y.Tests));
    }

    private static (bool Trains, bool Tests) Sides(List<DrawnPatients> drawn, string name) =>
        (drawn.Exists(d => d.Train.Contains(name)), drawn.Exists(d => d.Test.Contains(name)));
}
