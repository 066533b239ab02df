namespace Lamella.Evidence;

/// <summary>Draws how many patients were found, excluded for each reason, and analysed, over all hospitals.</summary>
internal static class PatientFlow
{
    private const double Width = 340, Row = 17, Padding = 10, Gap = 18, Stem = 24, Indent = 48;
    private const int MaxLineLength = 42;

    /// <summary>Builds the figure; null if nobody was excluded, or hospitals kept that to themselves.</summary>
    public static XElement? Build(ReportView view)
    {
        var sites = view.Model.Sites;
        var minimum = view.Protocol.Reporting.MinimumCell;
        var used = sites.SelectMany(site => site.Excluded).Select(group => group.Reason).ToList();
        var criteria = ExclusionReasons.ListCriteria(view.Protocol.Include, ExclusionReasons.DependsOnSlides(view.Protocol));
        var reasons = criteria.Intersect(used).Union(used).ToList();
        if (reasons.Count == 0)
            return null;

        // The table of hospitals shows the others' counts, so a total would tell what the withholding hospitals hide.
        bool IsSmall(string reason)
        {
            var hidden = sites.Where(site => site.WithholdsExclusions(minimum)).Sum(site => site.CountExcluded(reason));
            return hidden > 0 && hidden < minimum;
        }

        int CountExcluded(string reason) => sites.Sum(site => site.CountExcluded(reason));
        static string Show(int count, bool isWithheld) => isWithheld ? "number withheld" : $"{count:#,0}";

        var analysed = sites.Sum(site => site.CountPatients(view.Protocol));
        var found = Show(analysed + reasons.Sum(CountExcluded), reasons.Exists(IsSmall));
        List<Box> boxes = [new(0, $"Patients found: {found}", $"in the tables of {ReportFormat.Count(sites.Length, "hospital")}")];
        foreach (var reason in reasons)
            boxes.Add(new Box(Indent, $"Excluded: {Show(CountExcluded(reason), IsSmall(reason))}", reason));

        var sets = $"{sites.Sum(site => site.TrainPatients):#,0} for training, {sites.Sum(site => site.TestPatients):#,0} for testing";
        var use = view.Protocol.Split is CrossValidation ? "each tested in cross-validation" : sets;
        boxes.Add(new Box(0, $"Analysed: {analysed:#,0}", use));
        return Draw(boxes, reasons.Exists(IsSmall) ? $" Withheld: the number would reveal a group of fewer than {minimum} patients." : "");
    }

    /// <summary>Builds the figure from a study's totals.</summary>
    public static XElement BuildFromTotals(ReportView view)
    {
        var groups = view.Findings.Groups.RemoveAll(group => group.Flow is null);
        var flow = groups.Select(group => group.Flow!).Aggregate(Add);

        // Noise alone could give a count within three standard deviations of 0. Only the protocol's own criteria keep their box then.
        var minShown = Math.Ceiling(3 * flow.CountNoise);
        var found = flow.Analysed + flow.Excluded.Where(group => group.Patients >= minShown).Sum(group => Math.Round(group.Patients));
        var isOnlyTraining = groups is [{ Group: PatientGroup.Development }];
        var hospitals = isOnlyTraining ? ReportFormat.Count(flow.Hospitals, "training hospital") : "the hospitals";
        List<Box> boxes = [new(0, $"Patients found: about {found:#,0}", $"in the tables of {hospitals}")];
        foreach (var (reason, patients) in flow.Excluded)
        {
            if (patients >= minShown)
                boxes.Add(new Box(Indent, $"Excluded: about {Math.Round(patients):#,0}", ExclusionReasons.Describe(view.Protocol, reason)));
            else if (ExclusionReasons.ListCriteria(view.Protocol.Include, view.Protocol.RequireSlides is true).Contains(reason))
                boxes.Add(new Box(Indent, "Excluded: none or a few", reason));
        }

        if (!isOnlyTraining)
            boxes.Add(new Box(0, $"Analysed: {flow.Analysed:#,0}", string.Join("; ", groups.Select(DescribeGroup))));
        else if (flow.IsExact)
            boxes.Add(new Box(0, $"Analysed: {flow.Analysed:#,0}", "each trained and was tested in cross-validation"));
        else
            boxes.Add(new Box(0, $"Analysed: about {flow.Analysed:#,0}", $"about {flow.Tested:#,0} of them for testing"));
        var remark = $" The counts carry noise of about {flow.CountNoise:0.0}, so a reason that excludes fewer than {minShown} may be "
            + "missing.";
        if (flow.Slides is null)
            return Draw(boxes, remark);
        AddSlides(boxes, view.Protocol, flow, minShown);
        return Draw(boxes, $"{remark} At most {SlideCounts.MaxOfPatient} slides of a patient count in each box.");
    }

    /// <summary>Adds the slides that were left out above the last box, and those that were used to it.</summary>
    private static void AddSlides(List<Box> boxes, StudyProtocol protocol, FlowCounts flow, double minShown)
    {
        foreach (var (use, count) in flow.Slides!.Where(slides => slides.Key != SlideUse.Used && slides.Value >= minShown))
        {
            var reason = use switch
            {
                SlideUse.OtherStain => $"another stain than {protocol.Stain}",
                SlideUse.Copy => "copies of other slides",
                _ => "not selected by the criteria, or by a hospital's filter",
            };
            boxes.Insert(boxes.Count - 1, new Box(Indent, $"Slides left out: about {Math.Round(count):#,0}", reason));
        }

        // Each patient has a slide, and a few more could be noise alone.
        var used = Math.Round(flow.Slides![SlideUse.Used]);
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

    private static string DescribeGroup(GroupFindings group) => $"{GroupWords.Of(group.Group).Name}: {group.Flow!.Analysed:#,0}";

    private static XElement Draw(List<Box> boxes, string remark)
    {
        var shapes = new List<XElement>();
        var y = 1.0;
        var stemTop = 0.0;
        foreach (var (left, head, text) in boxes)
        {
            var lines = Wrap(text);
            var height = ((lines.Count + 1) * Row) + (2 * Padding) - 4;
            shapes.Add(Svg.Rect(left + 1, y, Width - left - 2, height, "box"));
            shapes.Add(Svg.Text(left + Padding, y + Padding + 11, head, "strong"));
            shapes.AddRange(lines.Select((line, i) => Svg.Text(left + Padding, y + Padding + 11 + ((i + 1) * Row), line, "small")));
            if (left > 0)
                shapes.Add(Svg.Line(Stem, y + (height / 2), left + 1, y + (height / 2), "axis"));
            else if (stemTop == 0)
                stemTop = y + height;
            else
                shapes.AddRange([Svg.Line(Stem, stemTop, Stem, y, "axis"),
                    Svg.Path([(Stem - 4, y - 7), (Stem, y), (Stem + 4, y - 7)], "")]);
            y += height + Gap;
        }

        return Figure(
            Svg.Plot("flow", Width, y - Gap + 1, "Flow of patients", string.Join(". ", boxes.Select(b => $"{b.Head}, {b.Text}")), shapes),
            El("b", "Flow of patients."), " Each is counted under the first reason that excludes them. A patient is also excluded if the "
                + "value for a criterion is unknown."
                + remark);
    }

    private static List<string> Wrap(string text)
    {
        var lines = new List<string>();
        foreach (var word in text.Split(' ').SelectMany(word => word.Chunk(MaxLineLength)).Select(letters => new string(letters)))
        {
            if (lines.Count > 0 && lines[^1].Length + word.Length < MaxLineLength)
                lines[^1] += " " + word;
            else
                lines.Add(word);
        }

        return lines;
    }

    private sealed record Box(double Left, string Head, string Text);
}
