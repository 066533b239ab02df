using static Lamella.Protocols.YamlText;

namespace Lamella.Protocols;

/// <summary>Prints the keys that protocols and questions share.</summary>
internal static class PatientLines
{
    public static string Site(SiteSpec site) =>
        "  - " + MapOf($"id: {site.Id}, role: {Of(site.Role)}", site.Name.Length > 0 ? $"name: {Of(site.Name)}" : "");

    public static IEnumerable<string> Dictionary(IEnumerable<Variable> all) => ["dictionary:", .. all.Select(v => $"  - {Variable(v)}")];

    public static string Variable(Variable v) => MapOf($"name: {Of(v.Name)}", $"type: {Of(v.Type)}",
        v.Meaning.Length > 0 ? $"meaning: {Of(v.Meaning)}" : "", v.Unit.Length > 0 ? $"unit: {Of(v.Unit)}" : "",
        v.Type == VariableType.Code ? $"codes: {ListOf(v.Codes)}" : "",
        v.Typical is null ? "" : $"typical: {v.Typical}", v.Spread is null ? "" : $"spread: {v.Spread}",
        v.Missing.IsEmpty ? "" : $"missing: {ListOf(v.Missing)}", $"knownAt: {Of(v.KnownAt)}");

    public static IEnumerable<string> Include(ImmutableArray<Criterion>? criteria) =>
        criteria is null ? [] : [$"include: [{string.Join(", ", criteria.Value.Select(Criterion))}]"];

    public static IEnumerable<string> Stain(string? stain) =>
        stain is null ? [] : [$"stain: {Of(stain)}   # slides of another stain are left out; {Stains.Any} takes all"];

    public static string Task(TaskSpec spec) => "task: " + spec switch
    {
        SurvivalTask task => MapOf($"kind: survival, time: {Of(task.Time)}, event: {Of(task.Event)}",
            task.Loss == CoxLoss.Breslow ? "" : $"loss: {Of(task.Loss)}", task.CompetingEvents is true ? "competingEvents: true" : ""),
        BinaryTask task => MapOf($"kind: binary, outcome: {Of(task.Outcome)}",
            $"positive: {(task.AlsoPositive is { } others ? ListOf(others.Prepend(task.Positive)) : Of(task.Positive))}"),
        MulticlassTask task => MapOf($"kind: multiclass, outcome: {Of(task.Outcome)}, classes: {ListOf(task.Classes)}"),
        _ => MapOf($"kind: regression, outcome: {Of(spec.OutcomeVariables[0])}"),
    };

    private static string Criterion(Criterion c) => MapOf($"variable: {Of(c.Variable)}",
        c.Codes is { } codes ? $"codes: {ListOf(codes)}" : "", c.Min is null ? "" : $"min: {c.Min}", c.Max is null ? "" : $"max: {c.Max}");
}
