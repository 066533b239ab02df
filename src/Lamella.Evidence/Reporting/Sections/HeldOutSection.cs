namespace Lamella.Evidence;

/// <summary>Shows the test of the released model on a held-out group, with the parts that the training patients have too.</summary>
internal static class HeldOutSection
{
    public static XElement Build(ReportView view, GroupFindings group)
    {
        var words = GroupWords.Of(group);
        var heading = $"The released model on the {words.Name}";
        if (group.Totals.IsPrivate)
            return Section(words.Key, heading, new PrivateCurvesSection(view, group).ListContent());

        if (group.Flow is not { } flow)
            return Section(words.Key, heading, El("p", Class("withheld"), view.Findings.Figures.FindAbsence(words.Kind)));

        var hospitals = view.Setting.IfSeveral($" of {ReportFormat.Count(flow.Hospitals, "hospital")}");
        var whose = group.IsOfAddedCohorts ? "" : hospitals;
        var introduction = $"These {ReportFormat.Count(flow.Tested, "patient")}{whose} took no part in training.";
        var curves = new CurvesSection(view, group);
        var effects = new EffectsSection(view, view.Findings.EffectsOf(group.Group));
        return Section(
            words.Key,
            heading,
            El("p", introduction),
            Name(curves.Heading, curves.ListContent()),
            Name($"{ReportFormat.Capital(ReportFormat.RatioName(view.Protocol.Task))}s", effects.ListRatios()),
            Name("Subgroups", effects.ListSubgroups()));
    }

    private static List<XElement> Name(string heading, IEnumerable<XElement?> content)
    {
        var parts = content.OfType<XElement>().ToList();
        return parts.Count == 0 ? [] : [El("h3", heading), .. parts];
    }
}
