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

    /// <summary>Pools cohorts.</summary>
    /// <param name="rows">The predictions of all of them, one cohort after the other.</param>
    public static TalliedPatients Pool(List<CohortValues> cohorts, List<PredictionRow> rows)
    {
        var excluded = cohorts.SelectMany(cohort => cohort.Excluded).GroupBy(count => count.Key, count => count.Value);
        return new TalliedPatients(PredictionTable.Score(rows))
        {
            OfSlides = [.. rows.SelectMany(row => row.SlideScores)],
            Analysed = [.. cohorts.SelectMany(cohort => cohort.Analysed)],
            Rows = [.. cohorts.SelectMany(cohort => cohort.Rows)],
            Covariates = [.. cohorts.SelectMany(cohort => cohort.Covariates)],
            Tiles = cohorts[0].Tiles is null ? null : [.. cohorts.SelectMany(cohort => cohort.Tiles!)],
            Excluded = [.. excluded.Select(reason => (reason.Key, reason.Sum()))],
            Slides = [.. cohorts.SelectMany(cohort => cohort.Slides)],
            OutlinedSlides = [.. cohorts.SelectMany(cohort => cohort.OutlinedSlides)],
        };
    }
}
