namespace Lamella.Pathology;

/// <summary>Selects a study's slides among those of its patients, and warns where unwanted ones may remain.</summary>
internal sealed class SlideSelection
{
    private readonly StudyProtocol protocol;
    private readonly SiteMap map;
    private readonly string folder;
    private readonly JoinedTables joined;

    /// <summary>The rules that all rows suggest. If patients are isolated, they only give warnings.</summary>
    private readonly SlideRules overall;

    /// <param name="planned">See <see cref="KnownPatients.Planned"/>.</param>
    /// <exception cref="LamellaException">The slide table is missing or invalid.</exception>
    public SlideSelection(StudyProtocol protocol, SiteMap map, string folder, JoinedTables joined, IReadOnlyList<FoundFile>? planned = null)
    {
        this.protocol = protocol;
        this.map = map;
        this.folder = folder;
        this.joined = joined;
        if (planned is null)
            SlideOwnerTable.Validate(folder, map, joined.SlideTable);
        var all = planned is null ? ListedSlides.Read(folder, map, joined) : ListedSlides.Plan(folder, map, joined, planned);
        var listed = all.ToLookup(slide => slide.Patient, ComposedText.Comparer);
        var slides = joined.Patients.SelectMany(id => listed[id], (id, slide) => slide with { Patient = id }).ToList();
        overall = new SlideRules(protocol, map, joined, slides, patient: null);
        Slides = joined.IsolatesPatients ? [.. slides.GroupBy(s => s.Patient).SelectMany(JudgeAlone)] : slides.ConvertAll(overall.Judge);
    }

    /// <summary>Gets the slides of all patients who pass the map's filter.</summary>
    public List<StudySlide> Slides { get; }

    /// <summary>Counts the slides that each reason leaves out, except those of excluded patients.</summary>
    public static IEnumerable<string> DescribeLeftOut(IEnumerable<StudySlide> slides)
    {
        var leftOut = slides.Where(slide => slide.Use is not (SlideUse.Used or SlideUse.PatientExcluded));
        foreach (var (reason, count) in leftOut.CountBy(slide => slide.Reason))
            yield return $"{Readable.Counted(count, "slide")} {(count == 1 ? "is" : "are")} left out: {reason}.";
    }

    /// <summary>Reports where some patients may get slides that the study does not want.</summary>
    /// <returns>The warnings. Errors go to <paramref name="problems"/>.</returns>
    public List<string> Review(IEnumerable<string> patients, CohortProblems problems)
    {
        if (protocol.Stain is not null && map.Columns.TryGetValue(Stains.Column, out var mapped))
            joined.Require(mapped, "the slides' stain");
        if (joined.IsolatesPatients)
        {
            IsolationChecks.CheckSlideTable(map, joined, problems);
            IsolationChecks.CheckOwners(folder, map, joined, problems);
        }

        var usedOf = Slides.Where(slide => slide.IsUsed).ToLookup(slide => slide.Patient);
        var used = patients.Select(id => usedOf[id].ToList()).ToList();
        var warnings = ReviewMixtures(used.FindAll(own => own.Count > 1), problems);
        warnings.AddRange(TcgaBarcodes.ListWarnings(used.SelectMany(own => own)));
        if (joined.IsolatesPatients)
            warnings.AddRange(DescribeUnusedGuesses(used.SelectMany(own => own)));
        if (joined.IsStore && Stains.Selects(protocol.Stain) && overall.StainColumnOf.Count == 0)
        {
            warnings.Add($"Warning: no table states the slides' stain, so all count as {protocol.Stain}. If 0.3.0 or earlier made the "
                + "store, repeat the extraction: it records the stains, and encodes nothing again.");
        }

        return warnings;
    }

    private IEnumerable<StudySlide> JudgeAlone(IGrouping<string, StudySlide> own) =>
        own.Select(new SlideRules(protocol, map, joined, [.. own], own.Key).Judge);

    private List<string> ReviewMixtures(List<List<StudySlide>> withSeveral, CohortProblems problems)
    {
        if (withSeveral.Count == 0)
            return [];
        var mixtures = new SlideMixtures(withSeveral);
        var warnings = mixtures.ReportUnnamed(overall.Tables, problems);
        foreach (var rows in overall.Tables)
        {
            if (withSeveral.Exists(own => joined.AllRowsOf(rows.Table, own[0].Patient).Count > 1))
                warnings.AddRange(mixtures.Describe(rows, overall.StainColumnOf.GetValueOrDefault(rows)));
        }

        return warnings;
    }

    /// <summary>Warns of the used slides that a guess from other patients' rows would leave out.</summary>
    private IEnumerable<string> DescribeUnusedGuesses(IEnumerable<StudySlide> used)
    {
        var doubtful = used.Select(overall.Judge).Where(slide => !slide.IsUsed);
        foreach (var ((use, reason), count) in doubtful.CountBy(slide => (slide.Use, slide.Reason)))
        {
            var remedy = use == SlideUse.OtherStain
                ? $"add to the site's map: columns: {{{Stains.Column}: {DataDoubt.Quote(overall.StainColumnOf.Values.First())}}}"
                : "give each slide a row with its name, and fill in that column.";
            yield return $"Warning: the study uses {Readable.Counted(count, "slide")} that may be unwanted ({reason}). "
                + $"{IsolationChecks.Reason} To exclude them, {remedy}";
        }
    }
}
