namespace Lamella.Federation;

/// <summary>
/// Finds the space in which a private network learns: <c>z = T (x - c) / scale</c>, for tiles x of length 1. The symmetric map T shortens
/// a few directions in which patients differ most. Those are often the hospitals, and would fill each patient's bounded gradient.
/// </summary>
internal sealed class TileSpace(int dimension, PrivateOutcome outcome, StateLayout layout)
{
    public const int LastRound = VarianceRound + 1;

    /// <summary>The share of a sum that measures one number.</summary>
    public const double SizeShare = 0.003;

    private const int CentreRounds = 3, MaxDirections = 4, VarianceRound = CentreRounds + MaxDirections + 1;
    private const double DirectionShare = 0.02, MaxCentreShare = 0.05;

    /// <summary>The noise on a centre grows with the root of the features, and so does the share of each of its steps.</summary>
    private const double CentreSharePerRoot = 0.001;

    /// <summary>A shortened direction keeps this multiple of the variance in all others.</summary>
    private const double KeptVariance = 0.03;

    /// <summary>The usual distance of a tile from her patient's mean, and of that from the centre.</summary>
    private const double UsualDistance = 0.5;

    private const string CentreWords = "the centre and the size of the tiles", DirectionWords = "how the patients' tiles differ most";

    private readonly Range centre = layout.Reserve(dimension);
    private readonly Range directions = layout.Reserve(MaxDirections * dimension);
    private readonly Range shortenings = layout.Reserve(MaxDirections);
    private readonly int between = layout.ReserveOne();
    private readonly int within = layout.ReserveOne();

    /// <summary>Gets the number of directions. Among few features, none stands out.</summary>
    private int Directions => Math.Min(MaxDirections, dimension / 8);

    public IEnumerable<FitSum> Declare()
    {
        yield return DeclareSize(round: 1, within, _ => UsualDistance, (_, tiles) => tiles.Count > 1 ? tiles.Spread : UsualDistance);
        for (var round = 1; round <= CentreRounds; round++)
        {
            var isFirst = round == 1;
            yield return DeclareSize(round, between, state => isFirst ? 1 : state[between], (state, tiles) => Measure(state, tiles));
            yield return DeclareCentre(round);
        }

        for (var direction = 0; direction < Directions; direction++)
            yield return DeclareDirection(direction);

        if (Directions > 0)
            yield return DeclareVariances();

        yield return DeclareSize(LastRound, between, state => state[between], Measure);
    }

    /// <summary>Gets the z of a tile, or of a weighted mean of tiles.</summary>
    public double[] Place(double[] state, double[] tile) => Map(state, Subtract(state, tile));

    /// <summary>Applies <c>T / scale</c>: to a difference of tiles, or to weights of z, which then become weights of tiles.</summary>
    public double[] Map(double[] state, ReadOnlySpan<double> vector) => Vectors.Multiply(Shorten(state, vector), 1 / GetScale(state));

    public double[] Shorten(double[] state, ReadOnlySpan<double> vector)
    {
        var shortened = vector.ToArray();
        for (var index = 0; index < Directions; index++)
        {
            var direction = GetDirection(state, index);
            Vectors.AddMultiple(-state.AsSpan(shortenings)[index] * Vectors.Dot(direction, vector), direction, shortened);
        }

        return shortened;
    }

    /// <summary>Gets the typical distance of a tile from the centre.</summary>
    public double GetScale(double[] state) => double.Hypot(state[within], state[between]);

    /// <summary>Gets the typical distance of a tile's z from her patient's mean.</summary>
    public double GetTileSpread(double[] state) => state[within] / GetScale(state);

    public ReadOnlySpan<double> GetCentre(double[] state) => state.AsSpan(centre);

    private FitSum DeclareSize(int round, int place, Func<double[], double> guess, Func<double[], UnitTiles, double> measure) =>
        new(round, Cells: 1, SizeShare, CentreWords)
        {
            Open = state => patient => NoisySize.Encode(measure(state, patient.Tiles!), guess(state)),
            Apply = (state, total) => state[place] = NoisySize.Read(total, outcome.CountPatients(state), guess(state)),
        };

    /// <summary>A step of Weiszfeld's algorithm. Each step leaves a part of the last one's error.</summary>
    private FitSum DeclareCentre(int round) =>
        new(round, dimension, Math.Min(MaxCentreShare, CentreSharePerRoot * Math.Sqrt(dimension)), CentreWords)
        {
            Open = state => patient => Vectors.ToUnit(Subtract(state, patient.Tiles!.Mean)),
            Apply = (state, total) =>
            {
                // The estimator of James and Stein takes only the part of the step that noise does not explain.
                var ofNoise = dimension * total.Noise * total.Noise;
                var kept = Math.Max(0, 1 - (ofNoise / Vectors.Dot(total.Cells, total.Cells)));
                var step = Vectors.Clip(Vectors.Multiply(total.Cells, kept / outcome.CountPatients(state)));
                Vectors.AddMultiple(state[between], step, state.AsSpan(centre));
            },
        };

    /// <summary>A random plane divides the patients. The halves differ mostly in the directions in which all differ most.</summary>
    private FitSum DeclareDirection(int index) => new(CentreRounds + 1 + index, dimension, DirectionShare, DirectionWords)
    {
        Open = state =>
        {
            var random = new RandomStream(0, "", "plane", (ulong)index);
            double[] normal = [.. Enumerable.Range(0, dimension).Select(_ => random.NextGaussian())];
            return patient =>
            {
                var own = Vectors.ToUnit(RemoveDirections(state, Subtract(state, patient.Tiles!.Mean), index));
                return Vectors.Multiply(own, Vectors.Dot(own, normal) < 0 ? -1 : 1);
            };
        },
        Apply = (state, total) => Vectors.ToUnit(RemoveDirections(state, total.Cells, index)).CopyTo(GetDirection(state, index)),
    };

    private FitSum DeclareVariances() => new(VarianceRound, Directions, SizeShare, DirectionWords)
    {
        Open = state => patient =>
        {
            var own = Vectors.ToUnit(Subtract(state, patient.Tiles!.Mean));
            return [.. Enumerable.Range(0, Directions).Select(index => Math.Pow(Vectors.Dot(GetDirection(state, index), own), 2))];
        },
        Apply = (state, total) =>
        {
            const double MinRest = 0.1;
            var shares = Array.ConvertAll(total.Cells, cell => Math.Max(0, cell - total.Noise) / outcome.CountPatients(state));
            var allowed = KeptVariance * Math.Max(MinRest, 1 - shares.Sum());
            Array.ConvertAll(shares, share => 1 - Math.Sqrt(allowed / Math.Max(allowed, share))).CopyTo(state.AsSpan(shortenings));
        },
    };

    private double Measure(double[] state, UnitTiles tiles) => Vectors.GetLength(Shorten(state, Subtract(state, tiles.Mean)));

    private double[] Subtract(double[] state, double[] tile) => Vectors.Add(tile, Vectors.Multiply(GetCentre(state), -1));

    private double[] RemoveDirections(double[] state, double[] vector, int count)
    {
        var rest = vector.ToArray();
        for (var index = 0; index < count; index++)
            Vectors.AddMultiple(-Vectors.Dot(GetDirection(state, index), rest), GetDirection(state, index), rest);

        return rest;
    }

    private Span<double> GetDirection(double[] state, int index) => state.AsSpan(directions).Slice(index * dimension, dimension);
}
