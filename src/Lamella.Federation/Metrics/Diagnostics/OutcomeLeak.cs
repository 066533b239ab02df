namespace Lamella.Federation;

/// <summary>A sign that a variable is not known at diagnosis. Drafts, checks and reports all judge variables here.</summary>
/// <param name="Reason">The sign, as a clause about the variable. It contains no patient's value.</param>
/// <param name="IsLikely">False where an honest, strong predictor gives the same sign.</param>
internal sealed record OutcomeLeak(string Reason, bool IsLikely)
{
    /// <summary>Gets whether the variable nearly restates the survival time. Censoring keeps an honest predictor far from that.</summary>
    public bool IsOfTime { get; init; }

    /// <summary>Gets whether a study stops until a person has said that the variable was known before the outcome.</summary>
    public bool IsStop => IsLikely || IsOfTime;

    /// <summary>Judges a variable by its values; null without any sign.</summary>
    /// <param name="task">What is predicted.</param>
    /// <param name="variable">The variable.</param>
    /// <param name="patients">Each patient's number or index of a code (NaN if missing), outcome and survival time.</param>
    public static OutcomeLeak? Find(TaskSpec task, Variable variable, IEnumerable<(double Value, float Outcome, float Time)> patients)
    {
        var signs = new LeakSigns(variable.Type == VariableType.Number, [.. patients]).Find(task).ToList();
        return signs.Find(s => s.IsLikely) ?? signs.Find(s => s.IsOfTime) ?? signs.FirstOrDefault();
    }

    /// <summary>Judges all columns of a table, each as <see cref="Find"/> does and by what it shares with the others.</summary>
    internal static OutcomeLeak?[] FindAll(TaskSpec task, IReadOnlyList<(Variable Variable, double[] Values)> columns, float[] outcomes,
        float[] times)
    {
        var ofFollowUp = task is SurvivalTask && times.Length > 0 ? new FollowUpSigns(times).Find(columns) : null;
        return [.. columns.Select((column, c) =>
            new[] { Find(task, column.Variable, column.Values.Select((value, i) => (value, outcomes[i], times[i]))), ofFollowUp?[c] }
                .OfType<OutcomeLeak>().MaxBy(leak => (leak.IsLikely, leak.IsOfTime)))];
    }
}
