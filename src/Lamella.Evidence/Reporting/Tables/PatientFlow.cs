using static Lamella.Evidence.FlowPlot;

namespace Lamella.Evidence;

/// <summary>Draws how many patients were found, excluded for each reason, and analysed, over all hospitals.</summary>
internal static class PatientFlow
{
    private const double Indent = 48;
    private const string CrossValidated = "each trained and was tested in cross-validation";

    private static readonly string SlidesRemark = $" At most {SlideCounts.MaxOfPatient} slides of a patient count in each box.";

    /// <summary>Builds the figure where the totals have none; null if nobody was excluded, or hospitals kept that to themselves.</summary>
    public static XElement? BuildOfSimulation(ReportView view)
    {
        var counts = view.Findings.ByHospital;
        if (counts.Flow is not { } flow)
            return null;

        static string Show(double? count) => count is null ? "number withheld" : $"{count:#,0}";
        var found = flow.Excluded.Aggregate((double?)flow.Analysed, (sum, group) => sum + group.Patients);
        var use = counts.Training is not null ? $"{counts.Training:#,0} for training, {counts.Test:#,0} for testing"
            : view.Setting.IsTest ? "each tested the finished model" : "each tested in cross-validation";
        List<Box> boxes =
        [
            new(0, $"Patients found: {Show(found)}", $"in the tables of {ReportFormat.Count(flow.Hospitals, "hospital")}"),
            .. flow.Excluded.Select(group => new Box(Indent, $"Excluded: {Show(group.Patients)}", group.Reason)),
            new(0, $"Analysed: {flow.Analysed:#,0}", use),
        ];
        var remark = $" Withheld: the number would reveal a group of fewer than {view.Protocol.Reporting.MinimumCell} patients.";
        return Draw(Id, boxes, found is null ? remark : "");
    }

    /// <summary>Builds the figure from a study's totals. Where totals can be exact, the external hospitals get one of their own.</summary>
    public static XElement BuildFromTotals(ReportView view)
    {
        var isSeparate = view.Protocol.Plan.Recipe.PermitsExactTotals;
        var counted = view.Findings.Groups.Where(group => group.Flow is not null);
        var parts = counted.GroupBy(group => isSeparate && group.Group == PatientGroup.External);
        var figures = parts.Select(groups => BuildPart(view, [.. groups])).ToList();
        return figures is [var only] ? only : El("div", Class("pair"), figures);
    }

    private static XElement BuildPart(ReportView view, List<GroupFindings> groups)
    {
        var flow = groups.Select(group => group.Flow!).Aggregate(Add);
        var id = view.GetIdPrefix(groups[0].Group) + Id;
        var omission = DescribeOmission(view.Protocol, groups);
        if (groups.Exists(group => group.Flow!.IsWithheld))
            return BuildWithheld(groups, flow, id, omission);
        if (flow.CountNoise == 0)
            return BuildExact(view.Protocol, groups, flow, id, omission);

        // Noise alone could give a count within three standard deviations of 0. Only the protocol's own criteria keep their box then.
        var minShown = Math.Ceiling(3 * flow.CountNoise);
        var found = flow.Analysed + flow.Excluded.Where(group => group.Patients >= minShown).Sum(group => Round(group.Patients));
        var isOnlyTraining = groups is [{ Group: PatientGroup.Development }];
        var hospitals = isOnlyTraining ? ReportFormat.Count(flow.Hospitals, "training hospital") : "the hospitals";
        List<Box> boxes = [new(0, $"Patients found: about {found:#,0}", $"in the tables of {hospitals}")];
        foreach (var (reason, patients) in flow.Excluded)
        {
            if (patients >= minShown)
                boxes.Add(new Box(Indent, $"Excluded: about {Round(patients):#,0}", ExclusionReasons.Describe(view.Protocol, reason)));
            else if (ExclusionReasons.ListCriteria(view.Protocol.Include, view.Protocol.RequireSlides is true).Contains(reason))
                boxes.Add(new Box(Indent, "Excluded: none or a few", reason));
        }

        if (!isOnlyTraining)
            boxes.Add(new Box(0, $"Analysed: {flow.Analysed:#,0}", string.Join("; ", groups.Select(DescribeGroup))));
        else if (flow.IsExact)
            boxes.Add(new Box(0, $"Analysed: {flow.Analysed:#,0}", CrossValidated));
        else
            boxes.Add(new Box(0, $"Analysed: about {flow.Analysed:#,0}", $"about {flow.Tested:#,0} of them for testing"));
        var remark = $" The counts carry noise of about {flow.CountNoise:0.0}, so a reason that excludes fewer than {minShown} may be "
            + $"missing.{omission}";
        if (flow.Slides is null)
            return Draw(id, boxes, remark);
        AddSlides(boxes, view.Protocol, flow, minShown);
        return Draw(id, boxes, remark + SlidesRemark);
    }

    private static XElement BuildWithheld(List<GroupFindings> groups, FlowCounts flow, string id, string omission)
    {
        List<Box> boxes =
        [
            new(0, "Patients found: number withheld", "in the tables"),
            new(Indent, "Excluded: number withheld", "for any reason"),
            new(0, $"Analysed: {flow.Analysed:#,0}", string.Join("; ", groups.Select(DescribeGroup))),
        ];
        return Draw(id, boxes, $" {PublicGroup.Reason}{omission}");
    }

    /// <summary>Says so, after a space, if the tables also hold a test set that has no totals.</summary>
    private static string DescribeOmission(StudyProtocol protocol, List<GroupFindings> groups)
    {
        var hasTestSet = protocol.Plan.Groups.HeldOut.Contains(PatientGroup.TestSet);
        var isOfTraining = groups[0].Group == PatientGroup.Development;
        var isCounted = groups.Exists(group => group.Group == PatientGroup.TestSet);
        return hasTestSet && isOfTraining && !isCounted ? " The test set is not counted here, because its totals are withheld." : "";
    }

    private static XElement BuildExact(StudyProtocol protocol, List<GroupFindings> groups, FlowCounts flow, string id, string omission)
    {
        var smallestCell = protocol.Reporting.MinimumCell;
        ShownCount Show(double? count) => count is null ? ShownCount.Small(smallestCell) : new ShownCount((int)count, (int)count);

        var parts = flow.Excluded.Select(group => Show(group.Patients)).Append(Show(flow.Analysed)).ToList();
        var found = new ShownCount(parts.Sum(part => part.Low), parts.Sum(part => part.High));
        var role = groups[0].Group == PatientGroup.External ? "external hospital" : "training hospital";
        var hospitals = groups.Count == 1 ? ReportFormat.Count(flow.Hospitals, role) : "the hospitals";
        var source = groups[0].IsOfAddedCohorts ? " of the external cohort" : protocol.Setting.IfSeveral($" of {hospitals}");
        List<Box> boxes = [new(0, $"Patients found: {found}", $"in the tables{source}")];

        var criteria = ExclusionReasons.ListCriteria(protocol.Include, protocol.RequireSlides is true);
        foreach (var (reason, patients) in flow.Excluded.Where(group => group.Patients != 0 || criteria.Contains(group.Reason)))
            boxes.Add(new Box(Indent, $"Excluded: {Show(patients)}", ExclusionReasons.Describe(protocol, reason)));

        var use = groups is [{ Group: PatientGroup.Development }] ? CrossValidated : string.Join("; ", groups.Select(DescribeGroup));
        if (protocol.IsOwnValidation || groups[0].IsOfAddedCohorts)
            use = "each tested the finished model";
        var remark = found.Value is null ? $" A range hides a count below {smallestCell}." : "";
        if (flow.Slides is { } slides)
        {
            foreach (var (reason, count) in slides.Where(one => one.Key != SlideUse.Used && one.Value != 0))
                boxes.Add(new Box(Indent, $"Slides left out: {Show(count)}", DescribeUnused(protocol, reason)));
            use += $"; {Show(slides[SlideUse.Used])} slides";
            remark += SlidesRemark;
        }

        boxes.Add(new Box(0, $"Analysed: {flow.Analysed:#,0}", use));
        return Draw(id, boxes, remark + omission);
    }

    private static double Round(double? count) => Math.Round(count ?? 0);

    private static string DescribeUnused(StudyProtocol protocol, SlideUse use) => use switch
    {
        SlideUse.OtherStain => $"another stain than {protocol.Stain}",
        SlideUse.Copy => "copies of other slides",
        _ => $"not selected by the criteria, or by a {protocol.Setting.IfSeveral("hospital's ")}filter",
    };

    /// <summary>Adds the slides that were left out above the last box, and those that were used to it.</summary>
    private static void AddSlides(List<Box> boxes, StudyProtocol protocol, FlowCounts flow, double minShown)
    {
        foreach (var (use, count) in flow.Slides!.Where(slides => slides.Key != SlideUse.Used && slides.Value >= minShown))
            boxes.Insert(boxes.Count - 1, new Box(Indent, $"Slides left out: about {Round(count):#,0}", DescribeUnused(protocol, use)));

        // Each patient has a slide, and a few more could be noise alone.
        var used = Round(flow.Slides![SlideUse.Used]);
        var shown = used - flow.Analysed >= minShown ? used : flow.Analysed;
        boxes[^1] = boxes[^1] with { Text = $"{boxes[^1].Text}; about {shown:#,0} slides" };
    }

    /// <summary>Adds the counts of two groups, and so the variances of their noise.</summary>
    private static FlowCounts Add(FlowCounts first, FlowCounts second) => first with
    {
        Analysed = first.Analysed + second.Analysed,
        Excluded = [.. first.Excluded.Zip(second.Excluded, (one, other) => one with { Patients = one.Patients + other.Patients })],
        Slides = first.Slides?.ToImmutableSortedDictionary(slides => slides.Key, slides => slides.Value + second.Slides![slides.Key]),
        CountNoise = double.Hypot(first.CountNoise, second.CountNoise),
    };

    private static string DescribeGroup(GroupFindings group) => $"{GroupWords.Of(group).Name}: {group.Flow!.Analysed:#,0}";
}
