namespace Lamella.Evidence;

/// <summary>Warns of predictors that give away the outcome or are recorded after treatment.</summary>
public static class LeakWarning
{
    /// <summary>Gets the warning; null if there is no reason for one.</summary>
    /// <param name="protocol">The study.</param>
    /// <param name="patients">Its patients. Where they stay at the hospitals, only the names of predictors count.</param>
    public static string? Of(StudyProtocol protocol, IReadOnlyList<(ImmutableArray<double> Values, float Outcome, float Time)> patients)
    {
        var clinical = protocol.Inputs.Clinical;
        var leaks = string.Join("; ",
            from name in clinical.Union(protocol.Tune?.Settings.SelectMany(s => s.Inputs.Clinical) ?? [])
            join variable in protocol.Dictionary on name equals variable.Name
            let column = clinical.IndexOf(name)
            let values = column < 0 ? [] : patients.Select(p => (p.Values[column], p.Outcome, p.Time))
            let leak = OutcomeLeak.Find(protocol.Task, variable, values)
            where leak is { IsLikely: true }
            group name by leak.Reason into names
            select $"{string.Join(", ", names)} ({names.Key})");
        return leaks.Length == 0 ? null
            : $"Warning: the results may be far too good, because a predictor may give away the outcome: {leaks}. "
                + "Set knownAt: later for each one that is unknown at diagnosis.";
    }

    internal static string? Of(ReportModel model) => Of(model.Protocol, [.. model.Patients.Select(p => (p.Values, p.Outcome, p.Time))]);
}
