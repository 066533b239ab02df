using static Lamella.Evidence.FlowPlot;

namespace Lamella.Evidence;

/// <summary>Draws how many patients of some groups were found, excluded for each reason, and analysed.</summary>
internal sealed class PatientFlow(ReportView view, List<GroupFindings> groups)
{
    private const double Indent = 48;

    private readonly StudyProtocol protocol = view.Protocol;
    private readonly FlowCounts flow = groups.Select(group => group.Flow!).Aggregate(Add);

    private string About => flow.CountNoise > 0 ? "about " : "";

    /// <summary>Gets the smallest count that is shown. Noise alone could give one within three standard deviations of 0.</summary>
    private double MinShown => Math.Max(1, Math.Ceiling(3 * flow.CountNoise));

    /// <summary>Builds the figure; null without counts. Where totals can be exact, external hospitals get one of their own.</summary>
    public static XElement? Build(ReportView view)
    {
        var isSeparate = view.Protocol.Plan.HasExactTotals;
        var counted = view.Findings.Groups.Where(group => group.Flow is not null);
        var parts = counted.GroupBy(group => isSeparate && group.Group == PatientGroup.External);
        var figures = parts.Select(groups => new PatientFlow(view, [.. groups]).Build()).ToList();
        return figures.Count > 1 ? El("div", Class("pair"), figures) : figures.FirstOrDefault();
    }

    /// <summary>Adds the counts of two groups, and so the variances of their noise.</summary>
    private static FlowCounts Add(FlowCounts first, FlowCounts second) => first with
    {
        Analysed = first.Analysed + second.Analysed,
        Excluded = [.. first.Excluded.Zip(second.Excluded, (one, other) => one with { Patients = one.Patients + other.Patients })],
        Slides = first.Slides?.ToImmutableSortedDictionary(slides => slides.Key, slides => slides.Value + second.Slides![slides.Key]),
        CountNoise = double.Hypot(first.CountNoise, second.CountNoise),
        IsWithheld = first.IsWithheld || second.IsWithheld,
    };

    private XElement Build()
    {
        var id = view.GetIdPrefix(groups[0].Group) + Id;
        var source = $"in the tables{NameSource()}";
        if (flow.IsWithheld)
        {
            Box[] blank = [new(0, "Patients found: number withheld", source), new(Indent, "Excluded: number withheld", "for any reason")];
            return Draw(id, [.. blank, DescribeAnalysed()], $" {PublicGroup.Reason}{DescribeOmission()}");
        }

        var parts = flow.Excluded.Where(group => IsShown(group.Patients)).Select(group => Show(group.Patients)).Append(Show(flow.Analysed));
        var found = parts.Aggregate((sum, part) => new ShownCount(sum.Low + part.Low, sum.High + part.High));
        var remark = found.Value is null ? $" A range hides a count below {protocol.Reporting.MinimumCell}." : "";
        if (flow.CountNoise > 0)
            remark = $" Counts carry noise of about {flow.CountNoise:0.0}, so a reason that excludes fewer than {MinShown} may be missing.";
        if (flow.Slides is not null)
            remark += $" At most {SlideCounts.MaxOfPatient} slides of a patient count in each box.";

        var first = new Box(0, $"Patients found: {About}{found}", source);
        return Draw(id, [first, .. ListExclusions(), DescribeAnalysed()], remark + DescribeOmission());
    }

    private bool IsShown(double? count) => count is null || count >= MinShown;

    private ShownCount Show(double? count) =>
        count is null ? ShownCount.Small(protocol.Reporting.MinimumCell) : new((int)Math.Round(count.Value), (int)Math.Round(count.Value));

    private string NameSource()
    {
        if (groups[0].IsOfAddedCohorts)
            return " of the external cohort";

        var role = groups[0].Group == PatientGroup.External ? "external hospital" : "training hospital";
        return view.Setting.IfSeveral($" of {(groups.Count == 1 ? ReportFormat.Count(flow.Hospitals, role) : "the hospitals")}");
    }

    /// <summary>The protocol's own criteria always keep their box.</summary>
    private IEnumerable<Box> ListExclusions()
    {
        var criteria = ExclusionReasons.ListCriteria(protocol.Include, protocol.RequireSlides is true);
        foreach (var (reason, patients) in flow.Excluded.Where(group => IsShown(group.Patients) || criteria.Contains(group.Reason)))
        {
            var count = IsShown(patients) || flow.CountNoise == 0 ? $"{About}{Show(patients)}" : "none or a few";
            yield return new Box(Indent, $"Excluded: {count}", ExclusionReasons.Describe(protocol, reason));
        }

        foreach (var (use, slides) in flow.Slides?.Where(one => one.Key != SlideUse.Used && IsShown(one.Value)) ?? [])
        {
            var reason = use switch
            {
                SlideUse.OtherStain => $"another stain than {protocol.Stain}",
                SlideUse.Copy => "copies of other slides",
                _ => $"not selected by the criteria, or by a {view.Setting.IfSeveral("hospital's ")}filter",
            };
            yield return new Box(Indent, $"Slides left out: {About}{Show(slides)}", reason);
        }
    }

    private Box DescribeAnalysed()
    {
        var use = groups switch
        {
            _ when view.Setting.IsTest || groups[0].IsOfAddedCohorts => "each tested the finished model",
            [{ Group: PatientGroup.Development }] when flow.IsExact => "each trained and was tested in cross-validation",
            [{ Group: PatientGroup.Development }] => $"{About}{flow.Tested:#,0} of them for testing",
            _ => string.Join("; ", groups.Select(group => $"{GroupWords.Of(group).Name}: {group.Flow!.Analysed:#,0}")),
        };

        // Each patient has a slide, and a few more could be noise alone.
        if (!flow.IsWithheld && flow.Slides?[SlideUse.Used] is { } slides)
            use += $"; {About}{Show(IsShown(slides - flow.Analysed) || flow.CountNoise == 0 ? slides : flow.Analysed)} slides";
        return new Box(0, $"Analysed: {(flow.IsExact ? "" : About)}{flow.Analysed:#,0}", use);
    }

    /// <summary>Says so, after a space, if the tables also hold a test set that has no totals.</summary>
    private string DescribeOmission()
    {
        var hasTestSet = protocol.Plan.Groups.HeldOut.Contains(PatientGroup.TestSet);
        var lacksIt = groups is [{ Group: PatientGroup.Development }, ..] && !groups.Exists(group => group.Group == PatientGroup.TestSet);
        return hasTestSet && lacksIt ? " The test set is not counted here, because its totals are withheld." : "";
    }
}
