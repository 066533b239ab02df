using Lamella.Pathology;
using Lamella.Protocols;

namespace Lamella.Testing;

/// <summary>Counts how often honest hospitals are doubted, and how often another unit is named, in drafted consortia.</summary>
/// <param name="Doubted">The honest hospitals with any doubt.</param>
/// <param name="Changed">The predictors of one hospital that were multiplied or divided by a factor.</param>
/// <param name="Named">Those of them that were doubted.</param>
internal sealed record UnitTrial(int Hospitals, int Doubted, int Changed, int Named)
{
    public static UnitTrial operator +(UnitTrial one, UnitTrial other) =>
        new(one.Hospitals + other.Hospitals, one.Doubted + other.Doubted, one.Changed + other.Changed, one.Named + other.Named);

    /// <summary>Drafts a <see cref="RandomConsortium"/>, and tries each factor.</summary>
    /// <param name="isSkewed">Whether two skewed laboratory values and a count with many zeros are added to its symmetric markers.</param>
    public static UnitTrial[] Run(DraftedStudy study, ulong seed, bool isSkewed, params double[] factors)
    {
        var options = new RandomConsortium(seed) { HasBags = false, HasOddHospitals = false }.Write(study.Data);
        if (isSkewed)
            AddSkewed(options[1], seed);

        // A doubted number is no candidate, so all are named.
        var predictors = File.ReadLines(options[1]).First().Split(',').Except(["patient", "hospital", "outcome", "time", "event"]);
        study.Draft([.. options, "--predictors", .. predictors]);
        var protocol = ProtocolReader.ReadOrThrow(study.File);
        var inputs = protocol.Inputs.Clinical.Select(name => protocol.Dictionary.First(v => v.Name == name)).ToList();
        var hospitals = protocol.Sites.Select(site =>
        {
            var (file, folder) = SiteMapLocator.Find(study.File, protocol.Study, site.Id, study.Data);
            var map = MapReader.ReadOrThrow(file);
            return (Map: map, Cohort: CohortReader.Read(protocol, site.Id, map, folder, 42));
        }).ToList();
        var positive = inputs.FindAll(v => v.Type == VariableType.Number && v.Name != "count").ConvertAll(v => v.Name);
        return Array.ConvertAll(factors, factor => new UnitTrial(hospitals.Count, hospitals.Count(h => !h.Cohort.Doubts.IsEmpty),
            2 * hospitals.Count * positive.Count, (from hospital in hospitals
                                                   from times in new[] { factor, 1 / factor }
                                                   from doubt in CohortDoubts.OfInputs(inputs, hospital.Map,
                                                       hospital.Cohort with { Test = Scale(hospital.Cohort, times) })
                                                   select doubt.Variable).Count(positive.Contains)));

        static ImmutableArray<CohortPatient> Scale(Cohort cohort, double times) =>
            [.. cohort.Patients.Select(p => p with { Values = [.. p.Values.Select(v => v * times)] })];
    }

    /// <summary>Each hospital's level differs by a third of the deviation between patients, on a logarithmic scale.</summary>
    private static void AddSkewed(string table, ulong seed)
    {
        var (lines, random) = (File.ReadAllLines(table), new RandomStream(seed, "skewed", Purposes.Synthetic, 0));
        double[] deviations = [0.3 + (0.3 * random.NextDouble()), 0.6 + (0.4 * random.NextDouble()), 1];
        var levels = new Dictionary<string, double[]>();
        for (var i = 1; i < lines.Length; i++)
        {
            var hospital = lines[i].Split(',')[1];
            levels.TryAdd(hospital, Array.ConvertAll(deviations, _ => random.NextGaussian() / 3));
            var values = deviations.Select((deviation, c) => Math.Exp(deviation * (levels[hospital][c] + random.NextGaussian()))).ToList();
            lines[i] += $",{25 * values[0]:0.0},{200 * values[1]:0},{Math.Floor(values[2])}";
        }

        lines[0] += ",size,enzyme,count";
        File.WriteAllLines(table, lines);
    }
}
