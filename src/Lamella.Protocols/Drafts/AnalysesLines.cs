using static Lamella.Protocols.YamlText;

namespace Lamella.Protocols;

/// <summary>Prints the keys of the analyses that protocols and questions share.</summary>
internal static class AnalysesLines
{
    public static IEnumerable<string> Write(AnalysesSpec analyses)
    {
        if (analyses.Thresholds is { } cuts)
            yield return $"  thresholds: {List(cuts)}   # from which a doctor would act; one is near the share of positives";
        if (analyses.AdjustFor is { } terms)
            yield return $"  adjustFor: {ListOf(terms)}   # CHECK: the established factors, for the table of odds or hazard ratios";
        if (analyses.MergeCodes is { } mergers)
            yield return $"  mergeCodes: {List(mergers.Select(WriteMerger))}   # one level in ratios and subgroups";
        if (analyses.Subgroups is { } groups)
            yield return $"  subgroups: {List(groups.Select(WriteSubgroup))}";
        if (analyses.RiskGroups is { } count)
            yield return $"  riskGroups: {count}";
        if (analyses.Times is { } times)
            yield return $"  times: {List(times)}   # at which survival is estimated";
    }

    private static string WriteMerger(CodeMerger merger) => MapOf($"variable: {Of(merger.Variable)}", $"codes: {ListOf(merger.Codes)}");

    private static string WriteSubgroup(SubgroupSpec group) =>
        MapOf($"variable: {Of(group.Variable)}", group.Cuts is { } cuts ? $"cuts: {List(cuts)}" : "");

    private static string List<T>(IEnumerable<T> items) => $"[{string.Join(", ", items)}]";
}
