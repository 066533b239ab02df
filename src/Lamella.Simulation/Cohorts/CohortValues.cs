using System.Text.Json.Serialization;

namespace Lamella.Simulation;

/// <summary>
/// What a report needs of an added cohort beside one model's predictions, in the order of these. It is stored with the results, so that
/// the report can be written again without the cohort's files.
/// </summary>
/// <param name="Analysed">Each patient's values of the variables that the analyses read.</param>
/// <param name="Rows">Each patient's clinical values and outcome.</param>
/// <param name="Excluded">The number of excluded patients for each reason.</param>
/// <param name="Slides">What became of each slide of each patient who was found.</param>
internal sealed record CohortValues(
    List<ImmutableArray<double>> Analysed,
    List<double[]> Rows,
    List<float[]> Covariates,
    float[]? Tiles,
    Dictionary<string, int> Excluded,
    List<SlideUse[]> Slides,
    List<int> OutlinedSlides)
{
    /// <summary>Gets each patient's hospital; null unless the cohort has several.</summary>
    public List<string>? Hospitals { get; init; }

    /// <summary>Gets the format of the file. A missing value is NaN.</summary>
    public static JsonSerializerOptions Format { get; } = new(JsonSerializerOptions.Web)
    {
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        Converters = { new JsonStringEnumConverter() },
    };

    public static CohortValues Of(TalliedPatients patients) => new(
        [.. patients.Analysed],
        [.. patients.Rows],
        [.. patients.Covariates],
        patients.Tiles,
        patients.Excluded.ToDictionary(),
        [.. patients.Slides],
        [.. patients.OutlinedSlides]);

    /// <summary>Divides the cohort by hospital. The first one takes the counts that describe all of them.</summary>
    /// <param name="clinical">The predictions of the model on clinical data alone; empty without one.</param>
    public IEnumerable<CohortPart> Divide(SiteId name, ImmutableArray<PredictionRow> rows, ImmutableArray<PredictionRow> clinical)
    {
        var byHospital = Enumerable.Range(0, rows.Length).GroupBy(row => Hospitals is null ? name : new SiteId(Hospitals[row]));
        foreach (var (index, own) in byHospital.OrderBy(own => own.Key).Index())
        {
            List<T> Take<T>(IReadOnlyList<T> values) => values.Count == 0 ? [] : [.. own.Select(row => values[row])];
            var counts = index == 0 ? this : this with { Rows = [], Excluded = [], Slides = [], OutlinedSlides = [] };
            var tiles = Tiles is null ? null : Take(Tiles).ToArray();
            var values = counts with { Analysed = Take(Analysed), Covariates = Take(Covariates), Tiles = tiles };
            yield return new CohortPart(own.Key, values, Take(rows), Take(clinical));
        }
    }
}

/// <summary>An added cohort, or one of its hospitals, with one model's predictions.</summary>
/// <param name="Clinical">Those of the model on clinical data alone; empty without one.</param>
internal sealed record CohortPart(SiteId Name, CohortValues Values, List<PredictionRow> Predictions, List<PredictionRow> Clinical)
{
    public TalliedPatients Describe() => new(PredictionTable.Score(Predictions))
    {
        Site = Name,
        Clinical = Clinical.Count == 0 ? null : PredictionTable.Score(Clinical).Scores,
        OfSlides = [.. Predictions.SelectMany(row => row.SlideScores)],
        Analysed = Values.Analysed,
        Rows = Values.Rows,
        Covariates = Values.Covariates,
        Tiles = Values.Tiles,
        Excluded = [.. Values.Excluded.Select(reason => (reason.Key, reason.Value))],
        Slides = Values.Slides,
        OutlinedSlides = Values.OutlinedSlides,
    };
}
