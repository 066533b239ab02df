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

    private Dictionary<string, RosterSlide> GuessedBefore => field ??= Begun!.Slides
        .Where(slide => slide.Use == SlideUse.OtherStain || slide.Reason.EndsWith(", by the name", StringComparison.Ordinal))
        .DistinctBy(slide => slide.Name).ToDictionary(slide => slide.Name);

    /// <summary>Counts the slides that each reason leaves out, except those of excluded patients.</summary>
    public static IEnumerable<string> DescribeLeftOut(IEnumerable<StudySlide> slides)
    {
        var leftOut = slides.Where(slide => slide is { Use: not (SlideUse.Used or SlideUse.PatientExcluded), IsOfNamesake: false });
        foreach (var (reason, count) in leftOut.CountBy(slide => slide.Reason))
            yield return $"{Readable.Counted(count, "slide")} {(count == 1 ? "is" : "are")} left out: {reason}.";
    }

    /// <summary>
    /// Completes the selection for the patients who take part: leaves out what the map's choice of words or a standard excludes, and then
    /// the unusable slides. Any other sign of another kind only gives a question.
    /// </summary>
    /// <param name="readsValues">Whether the whole bags are read, and not only their headers.</param>
    /// <returns>The signs that unwanted slides remain. Errors go to <paramref name="problems"/>.</returns>
    public List<InventoryDoubt> Narrow(IEnumerable<string> patients, bool readsValues, CohortProblems problems)
    {
        if (protocol.Stain is not null && map.Columns.TryGetValue(Stains.Column, out var mapped))
            joined.Require(mapped, "the slides' stain");

        var asked = patients.ToHashSet();
        var doubts = Choose(ListUsed());
        Slides = Slides.ConvertAll(LeaveOutAsBegun);
        var compared = ListUsed().GroupBy(slide => joined.IsolatesPatients ? slide.Patient : "");
        Mark(compared.SelectMany(some => StudyKinds.ListCodedOthers(some, wanted)).ToDictionary());
        Mark(SlideCopies.ListOfTwoPatients(ListUsed()));
        Mark(UnusableSlides.List(ListUsed(), readsValues, problems));
        if (readsValues && !joined.IsolatesPatients)
            Mark(UnusableSlides.ListWithEqualTiles(ListUsed()));

        var used = ListUsed();
        doubts.AddRange(ListMixtures(used, problems));
        doubts.AddRange(new NamedKinds(used, protocol.Stain, wanted).ListDoubts(map.SlideKinds ?? new()));
        doubts.AddRange(ListKept(used));
        if (joined.IsolatesPatients)
            doubts.AddRange(ListUnapplied(used));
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

    /// <summary>Applies the map's choice of words.</summary>
    /// <returns>The question if no slide has a wanted word, as in a cohort that names its files otherwise than a model's study.</returns>
    private List<InventoryDoubt> Choose(List<StudySlide> used)
    {
        if (map.SlideKinds is not { } choice)
            return [];

        var lacksWords = used.Count > 0 && !choice.Only.IsEmpty && !used.Exists(slide => choice.Only.Any(new SlideName(slide).Has));
        var applied = lacksWords && !joined.IsolatesPatients ? choice with { Only = [] } : choice;
        Slides = Slides.ConvertAll(slide => slide.IsUsed ? new SlideName(slide).Choose(applied) : slide);

        // The codes in a slide's file are known only after its extraction.
        if (applied == choice || used.Exists(slide => slide.BagFile.Length == 0))
            return [];

        var words = $"The study takes only slides of the kind {string.Join(" or ", choice.Only)}, but no name states that.";
        var doubt = new InventoryDoubt($"{words} One of them is '{used[0].FileName}'.", IsStop: true)
        {
            Check = DataChecks.SlideKinds,
            ByOption = $"To choose by another word, add: --include {SlideChoice.WriteOnly(["WORD"])}",
            ByMap = "To choose by another word, correct 'slideKinds' in the site's map.",
        };
        return [doubt];
    }

    /// <summary>Releases up to 0.7.0 left slides out by names, colours and likely columns. What they have begun stays so.</summary>
    private StudySlide LeaveOutAsBegun(StudySlide slide)
    {
        // A choice of words replaces these guesses.
        if (!slide.IsUsed || Begun is null || map.SlideKinds is not null)
            return slide;
        if (!GuessedBefore.TryGetValue(Begun.NameOf(slide.Slide), out var before))
            return slide;

        var isCorrected = before.Use == SlideUse.OtherStain && slide.HasStatedStain;
        return isCorrected ? slide : slide.Mark(before.Use, before.Reason);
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
        var mixtures = new SlideMixtures(joined, used);
        var doubts = mixtures.ReportUnnamed(overall.Tables, problems);
        doubts.AddRange(overall.Tables.SelectMany(mixtures.ListListed));

        // A criterion with several values has asked for their mixture, also where a store repeats its column.
        var conditions = overall.Tables.SelectMany(rows => joined.ConditionsOf(rows.Table, patient: null));
        var chosen = conditions.Select(condition => condition.Column).Append(SlideTableFile.CodedColumn).ToList();
        foreach (var rows in overall.Tables)
        {
            var stainColumn = Stains.Selects(protocol.Stain) ? overall.StainColumnOf.GetValueOrDefault(rows, "") : "";
            var open = rows.Table.Columns.Where(rows.Table.Has).Except([.. chosen, stainColumn], StringComparer.OrdinalIgnoreCase);
            doubts.AddRange(open.Select(column => mixtures.Find(rows, column, protocol.Stain)).OfType<InventoryDoubt>());
        }

        return doubts;
    }

    /// <summary>Stops for the used slides that a criterion would leave out if other patients' rows could show what it means.</summary>
    private IEnumerable<InventoryDoubt> ListUnapplied(List<StudySlide> used)
    {
        foreach (var (reason, count) in used.Select(overall.Judge).Where(slide => !slide.IsUsed).CountBy(slide => slide.Reason))
        {
            var words = $"The study would use {Readable.Counted(count, "slide")} that may be unwanted ({reason}). {IsolationChecks.Reason}";
            yield return new InventoryDoubt(words, IsStop: true)
            {
                Check = DataChecks.SlideKinds,
                ByOption = "To exclude them, give each slide a row with its name, and fill in that column.",
                ForReport = $"The study uses slides that may be unwanted ({reason}).",
            };
        }
    }
}
