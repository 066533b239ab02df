namespace Lamella.Federation;

/// <summary>Lists the small regressions and subgroups that a protocol's analyses declare for a model.</summary>
internal sealed class EffectPlan
{
    private readonly StudyProtocol model;
    private readonly ImmutableArray<string> variables;
    private readonly FoldScale whole, effective;

    /// <param name="partOf">Gets what some patients of a hospital add to a figure within hospitals.</param>
    public EffectPlan(StudyProtocol model, Func<ScoredPatients, HospitalPart> partOf)
    {
        var analyses = model.Analyses!;
        (this.model, variables) = (model, analyses.ListVariables());
        HasSlideScore = analyses.AdjustFor is not null && model.Inputs.Bags is not null;
        whole = new("fold-score", model, p => p.Scored.Scores);
        effective = NeedsSlideScores ? new("fold-slides", model, p => p.OfSlides!) : whole;
        var terms = (analyses.AdjustFor ?? []).Select(Named).ToList();
        Alone = [.. HasSlideScore ? [Fit("slides", hasScore: true, [])] : Array.Empty<StratifiedFit>(),
            .. terms.Select(term => Fit($"alone:{term.Name}", hasScore: false, [term]))];
        Adjusted = Alone.Length > 1 ? Fit("adjusted", HasSlideScore, terms) : null;
        Subgroups = [.. (analyses.Subgroups ?? []).SelectMany(group => Divide(group, partOf))];
        RiskGroups = model.Task is SurvivalTask ? new RiskGroups(model, whole) : null;
    }

    /// <summary>Gets whether ratios are about the part of the score that comes from the slides, and not about the whole score.</summary>
    public bool HasSlideScore { get; }

    /// <summary>Gets whether that part differs from the whole score, so that patients are scored again without clinical values.</summary>
    public bool NeedsSlideScores => HasSlideScore && !model.Inputs.Clinical.IsEmpty;

    /// <summary>Gets a regression on the score of the slides, if there is one, and then one on each variable.</summary>
    public ImmutableArray<StratifiedFit> Alone { get; }

    /// <summary>Gets the regression on all of these; null with fewer than two.</summary>
    public StratifiedFit? Adjusted { get; }

    public ImmutableArray<Subgroup> Subgroups { get; }

    public RiskGroups? RiskGroups { get; }

    public IEnumerable<Tally> Declare() =>
    [
        .. new[] { RiskGroups is null ? null : whole, HasSlideScore || !Subgroups.IsEmpty ? effective : null }.OfType<FoldScale>()
            .Distinct()
            .SelectMany(scale => scale.Declare()),
        .. Alone.SelectMany(fit => fit.Declare()), .. Adjusted?.Declare() ?? [], .. RiskGroups?.Declare() ?? [],
        .. Subgroups.SelectMany(group => group.Figure.Declare().Concat(group.Fit.Declare())),
    ];

    private Variable Named(string name) => model.Dictionary.First(variable => variable.Name == name);

    private double ValueOf(TalliedPatients patients, int row, string name) => patients.Analysed[row][variables.IndexOf(name)];

    /// <summary>A patient who lacks one of the variables is not part of the fit.</summary>
    private StratifiedFit Fit(string name, bool hasScore, List<Variable> terms) =>
        new(name, model, [.. hasScore ? [new FitTerm(null)] : Array.Empty<FitTerm>(), .. terms.SelectMany(ClinicalTerms.List)],
            (p, totals) =>
            (hasScore ? effective.Standardise(p, totals).Select(score => (double[]?)[score])
                : Enumerable.Repeat<double[]?>([], p.Scored.Count))
            .Select((first, row) => terms.Aggregate(first, (known, term) =>
                known is not null && ClinicalTerms.Encode(term, ValueOf(p, row, term.Name)) is { } values ? [.. known, .. values] : null)));

    private IEnumerable<Subgroup> Divide(SubgroupSpec group, Func<ScoredPatients, HospitalPart> partOf)
    {
        var variable = Named(group.Variable);
        var labels = group.Cuts is not { } cuts ? variable.Codes
            : [$"below {cuts[0]}", .. cuts.Zip(cuts.Skip(1), (from, to) => $"{from} to below {to}"), $"{cuts[^1]} or more"];
        return labels.Select((label, level) =>
        {
            bool Has(TalliedPatients p, int row) => ValueOf(p, row, variable.Name) is var value && !double.IsNaN(value)
                && (group.Cuts?.Count(cut => value >= cut) ?? value) == level;
            var name = $"subgroup:{variable.Name}:{level + 1}";
            return new Subgroup(variable, label,
                new($"{name}-within", "the hospital's figure in the patient's subgroups",
                    p => p.Scored.Take([.. Enumerable.Range(0, p.Scored.Count).Where(row => Has(p, row))]) is var some
                    && (!p.IsAlone || (some.Count >= Tally.MinGroup
                    && MinimumCell.GetSuppressionReason(model.Task, some, model.Reporting.MinimumCell) is null))
                    ? [partOf(some)] : [])
                { HasSizes = false },
                new(name, model, [new(null)], (p, totals) =>
                    effective.Standardise(p, totals).Select((score, row) => Has(p, row) ? new[] { score } : null)));
        });
    }
}

/// <summary>The patients with one code of a variable, or in one range of a number.</summary>
/// <param name="Figure">The task's first metric within hospitals.</param>
/// <param name="Fit">The regression on the score.</param>
internal sealed record Subgroup(Variable Variable, string Label, WithinFigure Figure, StratifiedFit Fit);
