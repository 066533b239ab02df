namespace Lamella.Site;

/// <summary>
/// Remembers released numbers about patients, because each further answer reveals more about the same people. Exact sums over patients are
/// released once for the same patients, over all studies (<c>releases.json</c>). The same question gets the stored answer, even after
/// exclusions; other questions about these patients are rejected. Metrics of a model are released once per study
/// (<c>studies/PROTOCOLHASH.told</c>), and so are counts of the tiles that decide its results (<c>studies/PROTOCOLHASH.tiles</c>). Counts
/// for another study are rejected if they are about any of the same patients: the difference could tell what one's tissue shows.
/// Sums with noise are stored for each extraction contract, and repeated, so that their noise cannot be averaged away.
/// The patients of exact totals are recorded for the <see cref="ReleaseComparer"/>.
/// </summary>
internal sealed class ReleaseRegister(SiteFolder folder, IRecordStore records)
{
    /// <summary>Rounds and people's requests open the same file on different threads.</summary>
    private static readonly Lock Writing = new();

    private readonly byte[] newSalt = RandomNumberGenerator.GetBytes(32);

    /// <summary>Opens the register in a site's folder.</summary>
    public ReleaseRegister(SiteFolder folder)
        : this(folder, new JsonRecordStore())
    {
    }

    /// <summary>Gets whether the hospital has released any sums.</summary>
    internal bool HasSums => Read() is not { Sums.IsEmpty: true, Scales.IsEmpty: true };

    /// <summary>Gets whether the hospital has released any counts of tissue.</summary>
    internal bool HasTissue => !Read().Tissues.IsEmpty;

    /// <summary>Gets the key for patients' pseudonyms in the register.</summary>
    public byte[] NameKey
    {
        get
        {
            lock (Writing)
            {
                if (records.Read<Register>(folder.Releases) is { } stored)
                    return stored.Salt;

                // Later readers must find the same key.
                records.Replace(folder.Releases, Read());
                return Read().Salt;
            }
        }
    }

    /// <summary>Gets the released exact sums for the same question; null when none of these patients were summed before.</summary>
    /// <param name="map">The map of the cohort that is asked, with those who are left out.</param>
    /// <param name="patients">Those whose numbers are summed, as <see cref="PatientPseudonym"/> names them under
    /// <see cref="NameKey"/>.</param>
    /// <exception cref="LamellaException">Other sums of some of these patients have left before
    /// (<see cref="ErrorCodes.SumsReleased"/>).</exception>
    public ColumnSums? Find(StudyProtocol protocol, SiteMap map, IEnumerable<string> patients)
    {
        lock (Writing)
            return Ask(Read(), protocol, map, patients).Stored;
    }

    /// <summary>Registers the exact sums for a study, and gets the sums that may leave.</summary>
    /// <param name="map">The map of the cohort that is asked, with those who are left out.</param>
    /// <param name="patients">Those whose numbers are summed, as <see cref="PatientPseudonym"/> names them under
    /// <see cref="NameKey"/>.</param>
    /// <param name="sums">Their sums.</param>
    /// <exception cref="LamellaException">Other sums of some of these patients have left before
    /// (<see cref="ErrorCodes.SumsReleased"/>).</exception>
    public ColumnSums Release(StudyProtocol protocol, SiteMap map, IEnumerable<string> patients, ColumnSums sums)
    {
        lock (Writing)
        {
            var register = Read();
            var (asked, numbers, stored) = Ask(register, protocol, map, patients);
            if (stored is not null)
                return stored;
            var columns = numbers.Select((name, i) => (name, Sum: new ReleasedSum(sums.Count[i], sums.Sum[i], sums.SumOfSquares[i])))
                .DistinctBy(c => c.name).ToImmutableSortedDictionary(c => c.name, c => c.Sum, StringComparer.Ordinal);
            records.Replace(folder.Releases, register with { Sums = register.Sums.Add(new ReleasedSums(asked, columns)) });
            return Join(numbers.ConvertAll(n => columns[n]));
        }
    }

    /// <summary>Gets all that a preparation round sends, the exact sums and then those with noise; null if some are still new.</summary>
    internal ColumnSums? Find(StudyProtocol protocol, SummedPatients summed)
    {
        if (!protocol.Inputs.HasNoisySums)
            return Find(protocol, summed.Map, summed.Patients);
        lock (Writing)
        {
            var noisy = FindScale(Read(), summed);
            if (noisy is null || !protocol.Inputs.HasExactSums)
                return noisy;
            return Find(protocol, summed.Map, summed.Patients)?.Append(noisy);
        }
    }

    /// <summary>Gets what a study's preparation round has sent, wherever its data are now; null if it is not registered.</summary>
    internal ColumnSums? FindForSimulation(StudyProtocol protocol, SummedPatients summed)
    {
        var register = Read();
        if (!protocol.Inputs.HasExactSums)
            return FindScale(register, summed);

        var before = register.Sums.Where(release => release.Patients.Overlaps(summed.Patients)).ToList();
        var exact = FindForUpdate(before, ColumnsOf(protocol, summed.Map));
        if (!protocol.Inputs.HasNoisySums)
            return exact;
        return FindScale(register, summed) is { } noisy ? exact?.Append(noisy) : null;
    }

    /// <summary>Registers all sums of a preparation round, and gets the sums that may leave.</summary>
    internal ColumnSums Release(StudyProtocol protocol, SummedPatients summed, ColumnSums sums)
    {
        if (!protocol.Inputs.HasNoisySums)
            return Release(protocol, summed.Map, summed.Patients, sums);
        if (!protocol.Inputs.HasExactSums)
            return ReleaseScale(summed, sums);
        var exact = Release(protocol, summed.Map, summed.Patients, sums);
        return exact.Append(ReleaseScale(summed, sums.Slice(exact.Count.Length..)));
    }

    /// <summary>Gets the released metrics of a run's model; null for none.</summary>
    public ImmutableArray<SiteScore>? ScoresOf(RunId run, string model) =>
        ReadScores(run).FirstOrDefault(t => t.Run == run.ToText() && t.Scores[0].Model == model)?.Scores;

    /// <summary>Registers metrics of a run's model before they are sent.</summary>
    public void Record(RunId run, ImmutableArray<SiteScore> scores)
    {
        var told = ReadScores(run).Append(new ReleasedScores(run.ToText(), scores)).ToList();
        records.Replace(GetScoresFile(run), told);
    }

    /// <summary>Gets the released counts of decisive tiles of a study; null for none.</summary>
    public TileCounts? TilesOf(string study) => records.Read<TileCounts>(GetTilesFile(study));

    /// <summary>Registers counts of decisive tiles before they are sent.</summary>
    /// <param name="groups">The patients of each kind of count, as <see cref="PatientPseudonym"/> names them under
    /// <see cref="NameKey"/>.</param>
    public void Record(string study, TileCounts counts, IEnumerable<IEnumerable<string>> groups)
    {
        lock (Writing)
        {
            var register = Read();
            records.Replace(folder.Releases, register with { Tissues = register.Tissues.Add(SetsOf(groups)) });
        }

        records.Replace(GetTilesFile(study), counts);
    }

    /// <summary>Lists the pseudonyms of the patients whose tiles a study has counted.</summary>
    internal IEnumerable<string> ListCounted() => Read().Tissues.SelectMany(release => release.Take(1)).SelectMany(patients => patients);

    internal ExactRecords ReadTotals() => Read().Totals;

    /// <summary>Registers exact totals before they are sent.</summary>
    internal void Record(ExactRecords totals)
    {
        lock (Writing)
            records.Replace(folder.Releases, Read() with { Totals = totals });
    }

    /// <summary>Checks that counts are about other patients than all earlier ones.</summary>
    /// <param name="groups">The patients of each kind of count, as <see cref="PatientPseudonym"/> names them under
    /// <see cref="NameKey"/>.</param>
    /// <exception cref="LamellaException">Some patients were counted before (<see cref="ErrorCodes.SumsReleased"/>).</exception>
    public void RequireUncounted(IEnumerable<IEnumerable<string>> groups)
    {
        var asked = SetsOf(groups);
        if (Read().Tissues.SelectMany(before => before.Zip(asked)).Any(sets => sets.First.Overlaps(sets.Second)))
            throw new LamellaException(ErrorCodes.SumsReleased,
                "This hospital has released such counts before, for some of these patients. From the difference, others could tell what "
                    + "a single patient's tissue shows.", "Nothing can be done: this study gets no counts from this hospital.");
    }

    private static ImmutableArray<ImmutableHashSet<string>> SetsOf(IEnumerable<IEnumerable<string>> groups) =>
        [.. groups.Select(group => group.ToImmutableHashSet(StringComparer.Ordinal))];

    private ColumnSums ReleaseScale(SummedPatients summed, ColumnSums sums)
    {
        lock (Writing)
        {
            var register = Read();
            if (FindScale(register, summed) is { } stored)
                return stored;
            var scale = new ReleasedScale(summed.Contract, [.. summed.Patients], [.. Separate(sums)]);
            records.Replace(folder.Releases, register with { Scales = register.Scales.Add(scale) });
            return sums;
        }
    }

    /// <summary>Finds the noisy sums of the same contract that include any of the patients; of several, those over the most.</summary>
    private static ColumnSums? FindScale(Register register, SummedPatients summed)
    {
        var found = register.Scales.Where(scale => scale.Contract == summed.Contract && Serves(scale)).MaxBy(CountPatients);
        return found is null ? null : Join([.. found.Columns]);

        // A hospital that was too small has sent only zeros, so it may answer when it has grown.
        bool Serves(ReleasedScale scale) =>
            CountPatients(scale) > 0 ? scale.Patients.Overlaps(summed.Patients) : scale.Patients.IsSupersetOf(summed.Patients);

        static long CountPatients(ReleasedScale scale) => scale.Columns.Max(column => column.Count);
    }

    /// <summary>Gets the pseudonyms and columns of a question, and the stored answer.</summary>
    private static (ImmutableHashSet<string> Patients, List<string> Numbers, ColumnSums? Stored) Ask(Register register,
        StudyProtocol protocol, SiteMap map, IEnumerable<string> patients)
    {
        var asked = patients.ToImmutableHashSet(StringComparer.Ordinal);
        var withdrawn = map.Without.Select(id => PatientPseudonym.Of(register.Salt, id)).ToHashSet(StringComparer.Ordinal);
        var numbers = ColumnsOf(protocol, map);
        var before = register.Sums.Where(r => r.Patients.Overlaps(asked)).ToList();
        if (before.Count == 0)
            return (asked, numbers, null);
        // A scale need not be that of exactly these patients, and repeating an answer reveals nothing new.
        if (protocol.Updates is not null && FindForUpdate(before, numbers) is { } repeated)
            return (asked, numbers, repeated);
        var hasSamePatients = before is [var same] && asked.IsSubsetOf(same.Patients) && same.Patients.Except(asked).IsSubsetOf(withdrawn);
        if (hasSamePatients && numbers.TrueForAll(before[0].Columns.ContainsKey))
            return (asked, numbers, Join(numbers.ConvertAll(n => before[0].Columns[n])));
        throw new LamellaException(
            ErrorCodes.SumsReleased,
            "This hospital has already released sums over some of these patients, for another set of patients or "
            + "variables. Together with new sums, others could compute single patients' values.",
            $"Ask the researcher to propose the study with {string.Join(" and ", SettingsWithoutSums(protocol))}, which needs "
            + "no new exact sums.");
    }

    /// <summary>Finds the sums of the updated study. A grown table can have its slides in another store, so that is ignored.</summary>
    private static ColumnSums? FindForUpdate(List<ReleasedSums> before, List<string> numbers)
    {
        var wanted = numbers.ConvertAll(WithoutStore);
        foreach (var release in before.OrderByDescending(r => r.Patients.Count))
        {
            var columns = release.Columns.ToDictionary(column => WithoutStore(column.Key), column => column.Value);
            if (wanted.TrueForAll(columns.ContainsKey))
                return Join(wanted.ConvertAll(name => columns[name]));
        }

        return null;

        static string WithoutStore(string column) =>
            column[Math.Max(0, column.LastIndexOf($": {CovariateLayout.TilePrefix}", StringComparison.Ordinal))..];
    }

    /// <summary>Gets the settings with which a study runs after earlier releases.</summary>
    private static IEnumerable<string> SettingsWithoutSums(StudyProtocol protocol)
    {
        if (protocol.Inputs.Standardise == Standardisation.Federated)
            yield return "'standardise: declared' in inputs (each number needs typical and spread)";
        if (protocol.Inputs.Bags is not { UsesSums: true } bags || protocol.Inputs.HasNoisySums)
            yield break;
        var hasMaximum = bags.Pool?.Contains(TileStatistic.Max) is true;
        yield return $"'standardise: {(hasMaximum ? "site" : "noisy")}' in inputs.bags";
    }

    /// <summary>Gets the columns of a study's exact sums by the hospital's own names.</summary>
    private static List<string> ColumnsOf(StudyProtocol protocol, SiteMap map)
    {
        var exact = protocol.Inputs.HasNoisySums ? CovariateLayout.Numbers(protocol) : CovariateLayout.Summed(protocol);
        return [.. exact.Select(name => name.StartsWith(CovariateLayout.TilePrefix, StringComparison.Ordinal)
            ? $"{map.Bags}: {name}" : map.Columns.GetValueOrDefault(name, name))];
    }

    private static IEnumerable<ReleasedSum> Separate(ColumnSums sums) =>
        sums.Count.Select((count, i) => new ReleasedSum(count, sums.Sum[i], sums.SumOfSquares[i]));

    private static ColumnSums Join(List<ReleasedSum> columns) =>
        new([.. columns.Select(c => c.Count)], [.. columns.Select(c => c.Sum)], [.. columns.Select(c => c.SumOfSquares)]);

    private Register Read() => records.Read<Register>(folder.Releases) ?? new Register(newSalt, []);

    private List<ReleasedScores> ReadScores(RunId run) => records.Read<List<ReleasedScores>>(GetScoresFile(run)) ?? [];

    private string GetScoresFile(RunId run) => Path.Combine(folder.Studies, run.ProtocolSha256 + ".told");

    private string GetTilesFile(string study) => Path.Combine(folder.Studies, study + ".tiles");

    /// <summary>Contains the file of sums. Patients have pseudonyms: HMAC-SHA-256 of their ids with the salt as key.</summary>
    private sealed record Register(byte[] Salt, ImmutableArray<ReleasedSums> Sums)
    {
        /// <summary>Gets the patients of released counts of tissue, for each release and kind of count.</summary>
        public ImmutableArray<ImmutableArray<ImmutableHashSet<string>>> Tissues { get; init; } = [];

        public ImmutableArray<ReleasedScale> Scales { get; init; } = [];

        public ExactRecords Totals { get; init; } = new([], []);
    }

    /// <summary>Contains noisy sums over the bags of one contract.</summary>
    private sealed record ReleasedScale(string? Contract, ImmutableHashSet<string> Patients, ImmutableArray<ReleasedSum> Columns);

    /// <summary>Contains sums over the same patients, by column of the hospital's table.</summary>
    private sealed record ReleasedSums(ImmutableHashSet<string> Patients, ImmutableSortedDictionary<string, ReleasedSum> Columns);

    private sealed record ReleasedSum(long Count, double Sum, double SumOfSquares);

    private sealed record ReleasedScores(string Run, ImmutableArray<SiteScore> Scores);
}
