namespace Lamella.Federation;

/// <summary>A hospital's patients as the tallies read them. It never leaves the hospital.</summary>
/// <param name="Scored">The test patients with the federated model's scores; in a cross-validation, their groups are the folds.</param>
internal sealed record TalliedPatients(ScoredPatients Scored)
{
    /// <summary>Gets their hospital; null for the patients of several.</summary>
    public SiteId? Site { get; init; }

    /// <summary>Gets their scores by the hospital's own model; null without one.</summary>
    public float[]? Own { get; init; }

    /// <summary>Gets their scores by the federated model on clinical variables alone; null without one.</summary>
    public float[]? Clinical { get; init; }

    /// <summary>Gets their scores by the model of the study that is updated; null unless they are new since then.</summary>
    public float[]? Earlier { get; init; }

    /// <summary>Gets their scores by the federated model with all clinical values at 0; null unless the analyses need them.</summary>
    public float[]? OfSlides { get; init; }

    /// <summary>Gets all that a <see cref="PrivateTally"/> reads of them.</summary>
    public IReadOnlyList<ReportPatient> Standardised { get; init; } = [];

    /// <summary>Gets their values of the variables that the analyses read, as <see cref="CodeLevels"/>.</summary>
    public IReadOnlyList<ImmutableArray<double>> Analysed { get; init; } = [];

    /// <summary>Gets their clinical columns, as the model reads them.</summary>
    public IReadOnlyList<float[]> Covariates { get; init; } = [];

    /// <summary>Gets the places of the columns that the models have dropped.</summary>
    public ImmutableArray<int> RareColumns { get; init; } = [];

    /// <summary>Gets their numbers of tiles; null unless the model reads slides.</summary>
    public float[]? Tiles { get; init; }

    /// <summary>Gets the number of held-out patients that the hospital reports. A withdrawal of consent must not change it.</summary>
    public int ReportedCount { get; init; } = Scored.Count;

    /// <summary>Gets the number of included patients. In a single split, not all of them are tested.</summary>
    public int Included { get; init; } = Scored.Count;

    /// <summary>Gets the clinical values and then the outcome of every tested patient.</summary>
    public IReadOnlyList<double[]> Rows { get; init; } = [];

    /// <summary>Gets the patients who were found and excluded, by reason.</summary>
    public ImmutableArray<(string Reason, int Patients)> Excluded { get; init; } = [];

    /// <summary>Gets, for each patient who was found, what the study does with each slide.</summary>
    public IReadOnlyList<SlideUse[]> Slides { get; init; } = [];

    /// <summary>Gets, for each included patient with outlines, the number of used slides that have them.</summary>
    public IReadOnlyList<int> OutlinedSlides { get; init; } = [];

    /// <summary>Gets whether no other hospital is in their held-out group, so that small groups must stay out of them.</summary>
    public bool IsAlone { get; init; }

    /// <summary>Gets them by cohort or hospital, if they are pooled from several on one computer; otherwise empty.</summary>
    public IReadOnlyList<TalliedPatients> Strata { get; init; } = [];

    public bool AllFinite => Scored.AllFinite && (OfSlides ?? []).All(float.IsFinite);

    /// <summary>Gets patients under the guarantee. Nothing else about them is in reach of the sums.</summary>
    public static TalliedPatients OfPrivate(List<ReportPatient> patients) => new(new ScoredPatients([], [])) { Standardised = patients };

    /// <summary>Pools cohorts or hospitals on one computer, each of which stays a stratum.</summary>
    public static TalliedPatients Pool(List<TalliedPatients> strata)
    {
        if (strata is [var only])
            return only;

        float[]? Join(Func<TalliedPatients, float[]?> select) =>
            select(strata[0]) is null ? null : [.. strata.SelectMany(one => select(one)!)];
        var outcomes = Join(one => one.Scored.Outcome)!;
        var scored = new ScoredPatients(outcomes, Join(one => one.Scored.Scores)!, strata[0].Scored.Outputs, Join(one => one.Scored.Time))
        {
            Groups = [.. strata.SelectMany(one => one.Scored.Groups)],
        };
        var excluded = strata.SelectMany(one => one.Excluded).GroupBy(count => count.Reason, count => count.Patients);
        return new TalliedPatients(scored)
        {
            Strata = strata,
            Clinical = Join(one => one.Clinical),
            OfSlides = Join(one => one.OfSlides),
            Analysed = [.. strata.SelectMany(one => one.Analysed)],
            Rows = [.. strata.SelectMany(one => one.Rows)],
            Covariates = [.. strata.SelectMany(one => one.Covariates)],
            Tiles = Join(one => one.Tiles),
            Excluded = [.. excluded.Select(reason => (reason.Key, reason.Sum()))],
            Slides = [.. strata.SelectMany(one => one.Slides)],
            OutlinedSlides = [.. strata.SelectMany(one => one.OutlinedSlides)],
        };
    }

    /// <summary>Lists the patients who may be compared with each other.</summary>
    public IReadOnlyList<TalliedPatients> ListStrata() => Strata.Count > 0 ? Strata : [this];

    /// <summary>Gets whether a patient has the event, or the class that an output is about.</summary>
    public bool HasEvent(int row, int output) => Scored.Outcome[row] == (Scored.Outputs > 1 ? output : 1);

    /// <summary>Selects one output from some scores of these patients, [patients, outputs].</summary>
    public float[] SelectOutput(float[] scores, int output) => [.. scores.Chunk(Scored.Outputs).Select(patient => patient[output])];

    /// <summary>Gets the fold of a test patient; 0 without a cross-validation.</summary>
    public int FoldOf(int row) => Scored.Groups.ElementAtOrDefault(row);
}
