namespace Lamella.Pathology;

/// <summary>Selects a study's slides among those of its patients, and says where unwanted ones may remain.</summary>
internal sealed class SlideSelection
{
    private readonly StudyProtocol protocol;
    private readonly SiteMap map;
    private readonly JoinedTables joined;
    private readonly List<SpecimenKind> wanted;

    /// <summary>The rules that all rows suggest. If patients are isolated, they only give doubts.</summary>
    private readonly SlideRules overall;

    public SlideSelection(StudyProtocol protocol, SiteMap map, JoinedTables joined, IEnumerable<StudySlide> all)
    {
        this.protocol = protocol;
        this.map = map;
        this.joined = joined;
        wanted = StudyKinds.ListWanted(protocol, map);
        var listed = all.ToLookup(slide => slide.Patient, ComposedText.Comparer);
        var slides = joined.Patients.SelectMany(id => listed[id], (id, slide) => slide with { Patient = id }).ToList();
        overall = new SlideRules(protocol, map, joined, slides, patient: null);
        Slides = joined.IsolatesPatients ? [.. slides.GroupBy(s => s.Patient).SelectMany(JudgeAlone)] : slides.ConvertAll(overall.Judge);
    }

    /// <summary>Gets the slides of all patients who pass the map's filter. <see cref="Narrow"/> completes their marks.</summary>
    public List<StudySlide> Slides { get; private set; }

    /// <inheritdoc cref="KnownPatients.Begun"/>
    public Roster? Begun { get; init; }

    /// <summary>Counts the slides that each reason leaves out, except those of excluded patients.</summary>
    public static IEnumerable<string> DescribeLeftOut(IEnumerable<StudySlide> slides)
    {
        var leftOut = slides.Where(slide => slide.Use is not (SlideUse.Used or SlideUse.PatientExcluded));
        foreach (var (reason, count) in leftOut.CountBy(slide => slide.Reason))
            yield return $"{Readable.Counted(count, "slide")} {(count == 1 ? "is" : "are")} left out: {reason}.";
    }

    /// <summary>
    /// Completes the selection for the patients who take part: leaves out what the names of their slides show to be of another kind, and
    /// then the unusable slides.
    /// </summary>
    /// <param name="readsValues">Whether the whole bags are read, and not only their headers.</param>
    /// <returns>The signs that unwanted slides remain. Errors go to <paramref name="problems"/>.</returns>
    public List<InventoryDoubt> Narrow(IEnumerable<string> patients, bool readsValues, CohortProblems problems)
    {
        if (protocol.Stain is not null && map.Columns.TryGetValue(Stains.Column, out var mapped))
            joined.Require(mapped, "the slides' stain");

        var asked = patients.ToHashSet();
        var selected = ListUsed();
        var compared = selected.GroupBy(slide => joined.IsolatesPatients ? slide.Patient : "");
        Mark(compared.SelectMany(some => NamedKinds.ListUnwanted(some, protocol.Stain, wanted)).ToDictionary());
        Mark(SlideCopies.ListOfTwoPatients(ListUsed()));
        Mark(UnusableSlides.List(ListUsed(), readsValues, problems));
        if (readsValues && !joined.IsolatesPatients)
            Mark(UnusableSlides.ListWithEqualTiles(ListUsed()));

        var used = ListUsed();
        List<InventoryDoubt> doubts = [.. ListMixtures(used, problems), .. NamedKinds.ListDoubts(used), .. ListKept(used)];
        if (joined.IsolatesPatients)
            doubts.AddRange(ListUnusedGuesses(selected, used));
        if (joined.IsStore && Stains.Selects(protocol.Stain) && overall.StainColumnOf.Count == 0)
        {
            doubts.Add(new InventoryDoubt($"No table states the slides' stain, so all count as {protocol.Stain}.", IsStop: false)
            {
                ByOption = "If 0.3.0 or earlier made the store, repeat the extraction: it records the stains, and encodes nothing again.",
                ForReport = $"No table states the stain of some slides, so they count as {protocol.Stain}.",
            });
        }

        return doubts;

        List<StudySlide> ListUsed() => Slides.FindAll(slide => slide.IsUsed && asked.Contains(slide.Patient));
    }

    private void Mark(Dictionary<StudySlide, StudySlide> marks)
    {
        var stamps = (Begun?.Slides ?? []).Where(slide => slide.Stamp is not null).ToLookup(slide => slide.Name, slide => slide.Stamp);
        Slides = Slides.ConvertAll(MarkOne);

        StudySlide MarkOne(StudySlide slide)
        {
            if (!marks.TryGetValue(slide, out var marked))
                return slide;
            var wasUsed = Begun is not null && stamps[Begun.NameOf(slide.Slide)].Contains(RosterWriter.StampOf(slide));
            return wasUsed ? slide with { KeptDespite = marked.Reason } : marked;
        }
    }

    private static IEnumerable<InventoryDoubt> ListKept(List<StudySlide> used)
    {
        foreach (var (reason, count) in used.Where(slide => slide.KeptDespite.Length > 0).CountBy(slide => slide.KeptDespite))
        {
            var words = $"The study has begun with {Readable.Counted(count, "slide")} that a new one would leave out ({reason}).";
            yield return new InventoryDoubt(words, IsStop: false)
            {
                ByOption = "To train without them, choose another folder with --out.",
                ForReport = $"The study has begun with slides that a new one would leave out ({reason}).",
            };
        }
    }

    private IEnumerable<StudySlide> JudgeAlone(IGrouping<string, StudySlide> own) =>
        own.Select(new SlideRules(protocol, map, joined, [.. own], own.Key).Judge);

    private List<InventoryDoubt> ListMixtures(List<StudySlide> used, CohortProblems problems)
    {
        var withSeveral = used.GroupBy(slide => slide.Patient).Where(own => own.Count() > 1).Select(own => own.ToList()).ToList();
        if (withSeveral.Count == 0)
            return [];

        var mixtures = new SlideMixtures(withSeveral);
        var doubts = mixtures.ReportUnnamed(overall.Tables, problems);
        doubts.AddRange(overall.Tables.SelectMany(mixtures.ListListed));
        foreach (var rows in overall.Tables)
        {
            if (!withSeveral.Exists(own => joined.AllRowsOf(rows.Table, own[0].Patient).Count > 1))
                continue;

            // A criterion with several values has asked for their mixture, also where a store repeats its column.
            var conditions = overall.Tables.SelectMany(other => joined.ConditionsOf(other.Table, patient: null));
            var chosen = conditions.Select(condition => condition.Column).ToHashSet(StringComparer.OrdinalIgnoreCase);
            var stainColumn = Stains.Selects(protocol.Stain) ? overall.StainColumnOf.GetValueOrDefault(rows) : null;
            doubts.AddRange(mixtures.ListDoubts(rows, stainColumn, chosen.Contains));
        }

        return doubts;
    }

    /// <summary>Stops for the used slides that a guess from other patients' rows or names would leave out.</summary>
    /// <param name="selected">The slides before their names were judged.</param>
    private IEnumerable<InventoryDoubt> ListUnusedGuesses(List<StudySlide> selected, List<StudySlide> used)
    {
        var byRows = used.Select(overall.Judge).Where(slide => !slide.IsUsed);
        foreach (var ((use, reason), count) in byRows.CountBy(slide => (slide.Use, slide.Reason)))
        {
            var remedy = use == SlideUse.OtherStain
                ? $"add to the site's map: columns: {{{Stains.Column}: {DataDoubt.Quote(overall.StainColumnOf.Values.First())}}}"
                : "give each slide a row with its name, and fill in that column.";
            yield return Describe(count, reason, remedy);
        }

        var byNames = NamedKinds.ListUnwanted(selected, protocol.Stain, wanted);
        foreach (var (reason, count) in used.Where(byNames.ContainsKey).CountBy(slide => byNames[slide].Reason))
            yield return Describe(count, reason, "remove these slides, or the rows of patients who have no other.");

        static InventoryDoubt Describe(int count, string reason, string remedy)
        {
            var words = $"The study would use {Readable.Counted(count, "slide")} that may be unwanted ({reason}). {IsolationChecks.Reason}";
            return new InventoryDoubt(words, IsStop: true)
            {
                Check = DataChecks.SlideKinds,
                ByOption = $"To exclude them, {remedy}",
                ForReport = $"The study uses slides that may be unwanted ({reason}).",
            };
        }
    }
}
