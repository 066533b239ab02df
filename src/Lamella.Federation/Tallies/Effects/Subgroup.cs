namespace Lamella.Federation;

/// <summary>The patients with one code of a variable, or in one range of a number.</summary>
internal sealed class Subgroup
{
    private readonly StudyProtocol model;
    private readonly SubgroupSpec spec;
    private readonly int level;
    private readonly int column;

    private Subgroup(StudyProtocol model, SubgroupSpec spec, Variable variable, int level, FoldScale score, StratifiedMetrics metrics)
    {
        this.model = model;
        this.spec = spec;
        this.level = level;
        column = model.Analyses!.ListVariables().IndexOf(variable.Name);
        Variable = variable;

        const string Words = "the hospital's figure in the patient's subgroups";
        var name = $"subgroup:{variable.Name}:{level + 1}";
        Figure = new WithinFigure($"{name}-within", Words, patients => GetParts(patients, metrics)) { HasSizes = false, KeepsNoise = true };
        Fit = new StratifiedFit(name, model, [FitTerm.Score], (patients, earlier) => ListDesignRows(patients, earlier, score));
    }

    public Variable Variable { get; }

    /// <summary>Gets its place among the subgroups of the variable.</summary>
    public int Level => level;

    /// <summary>Gets the task's first metric within hospitals.</summary>
    public WithinFigure Figure { get; }

    /// <summary>Gets the regression on the score.</summary>
    public StratifiedFit Fit { get; }

    public string Label
    {
        get
        {
            if (spec.Cuts is not { } cuts)
                return Variable.Codes[level];
            if (level == 0)
                return $"below {cuts[0]}";
            if (level == cuts.Length)
                return $"{cuts[^1]} or more";
            return $"{cuts[level - 1]} to below {cuts[level]}";
        }
    }

    /// <summary>Lists the subgroups into which a variable divides the patients.</summary>
    public static IEnumerable<Subgroup> List(StudyProtocol model, SubgroupSpec spec, FoldScale score, StratifiedMetrics metrics)
    {
        var variable = CodeLevels.Of(model, spec.Variable).Variable;
        var levels = spec.Cuts is { } cuts ? cuts.Length + 1 : variable.Codes.Length;
        return Enumerable.Range(0, levels).Select(level => new Subgroup(model, spec, variable, level, score, metrics));
    }

    public IEnumerable<Tally> Declare() => Figure.Declare().Concat(Fit.Declare());

    public bool Contains(TalliedPatients patients, int row)
    {
        var value = patients.Analysed[row][column];
        if (double.IsNaN(value))
            return false;
        if (spec.Cuts is { } cuts)
            return cuts.Count(cut => value >= cut) == level;
        return value == level;
    }

    private List<HospitalPart> GetParts(TalliedPatients patients, StratifiedMetrics metrics)
    {
        var rows = Enumerable.Range(0, patients.Scored.Count).Where(row => Contains(patients, row));
        var members = patients.Scored.Take([.. rows]);
        if (patients.IsAlone && IsSmall(members))
            return [];
        return [metrics.GetPart(members)];
    }

    private bool IsSmall(ScoredPatients members) =>
        members.Count < Tally.MinGroup || MinimumCell.GetSuppressionReason(model.Task, members, model.Reporting.MinimumCell) is not null;

    private IEnumerable<double[]?> ListDesignRows(TalliedPatients patients, TallyTotals earlier, FoldScale score)
    {
        foreach (var (row, value) in score.Standardise(patients, earlier).Index())
            yield return Contains(patients, row) ? [value] : null;
    }
}
