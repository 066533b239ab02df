namespace Lamella.Worker;

/// <summary>
/// Asks whether leaving out depends on the outcome. It compares each class with the others by Fisher's exact test, once for patients
/// without a slide and once for those without a survival time. Inclusion criteria are the author's choice, and are not judged.
/// </summary>
internal sealed class ExclusionCheck(StudyProtocol protocol, IReadOnlyList<InventoriedSite> sites)
{
    /// <summary>The p-values below which a study warns and stops, shared among all classes and hospitals that are tested.</summary>
    private const double WarningLevel = 0.01, StopLevel = 0.002;

    /// <summary>Below this difference between the lost shares, even a certain one changes little.</summary>
    private const double MinDifference = 0.1;

    /// <summary>Fewer patients with a time, but without an event, may be mere gaps.</summary>
    private const int MinUnmarked = 3;

    /// <summary>With fewer such patients, a hospital may well have nothing but events and gaps.</summary>
    private const int ManyUnmarked = 10;

    private const string NoSlide = "no usable slide", NoTime = "no time";

    private readonly List<Candidate> candidates = [.. sites.SelectMany(site => ListCandidates(protocol, site))];

    public IEnumerable<InventoryDoubt> ListDoubts()
    {
        List<List<Candidate>> scopes = [candidates];
        if (sites.Count > 1)
            scopes.AddRange(candidates.GroupBy(patient => patient.Site).Select(own => own.ToList()));

        foreach (var lack in new[] { NoSlide, NoTime })
        {
            // The whole study has one half of the level, and its hospitals share the other.
            var found = scopes.SelectMany((scope, i) => Compare(scope, lack, tests: i == 0 ? 2 : 2 * sites.Count));
            if (found.OrderByDescending(doubt => doubt.IsStop).FirstOrDefault() is { } worst)
                yield return worst;
        }

        if (scopes.Select(FindUnmarked).OfType<InventoryDoubt>().MaxBy(doubt => doubt.IsStop) is { } unmarked)
            yield return unmarked;
    }

    private static IEnumerable<Candidate> ListCandidates(StudyProtocol protocol, InventoriedSite site)
    {
        var outcomes = new OutcomeReader(protocol, site.Source.Map, site.Tables);
        var withUnusable = site.Cohort.Slides.Where(slide => slide.Use == SlideUse.Unusable).Select(slide => slide.Patient).ToHashSet();
        foreach (var id in site.Tables.Patients.Where(id => !site.Cohort.FirstIds.ContainsKey(id)))
        {
            var reason = site.Places.FindExclusion(id)?.Kind;
            if (reason is not (null or ExclusionKind.NoSlide or ExclusionKind.NoOutcome))
                continue;

            var (value, time) = outcomes.ReadParts(id);
            yield return new Candidate(site, id, value, HasSlide: reason != ExclusionKind.NoSlide, HasTime: !double.IsNaN(time))
            {
                HasUnusableSlide = withUnusable.Contains(id),
            };
        }
    }

    private IEnumerable<InventoryDoubt> Compare(List<Candidate> scope, string lack, int tests)
    {
        var known = scope.FindAll(patient => !double.IsNaN(patient.Outcome));
        var lost = known.FindAll(patient => lack == NoSlide ? !patient.HasSlide : !patient.HasTime);
        if (lost.Count == 0)
            yield break;

        var nameClass = NameClasses(known);
        var classes = known.CountBy(nameClass).ToList();
        foreach (var (name, size) in classes.Where(same => same.Value < known.Count))
        {
            var ownLost = lost.FindAll(patient => nameClass(patient) == name);
            var otherLost = lost.Count - ownLost.Count;
            var share = (double)ownLost.Count / size;
            var otherShare = (double)otherLost / (known.Count - size);
            if (share - otherShare < MinDifference)
                continue;

            // Bonferroni's correction for the classes and hospitals.
            var p = Hypergeometric.UpperTail(known.Count, size, lost.Count, ownLost.Count) * classes.Count * tests;
            var losesMost = share > 0.5 && share >= 2 * otherShare;
            var isStop = losesMost && (p < StopLevel || (ownLost.Count == size && p < WarningLevel));

            // A gap in an archive may be nobody's fault, but an extraction that fails with one outcome can be repeated.
            isStop |= lack == NoSlide && 2 * ownLost.Count(patient => patient.HasUnusableSlide) >= ownLost.Count;
            if (p >= WarningLevel)
                continue;

            var words = $"Leaving out depends on the outcome{NameHospital(scope)}: {ownLost.Count:N0} of {size:N0} {name} have {lack}, "
                + $"against {otherLost:N0} of {known.Count - size:N0} others. The study's risks would not be those of all patients.";
            yield return new InventoryDoubt(words, isStop)
            {
                Check = DataChecks.Exclusions,
                ForReport = $"Far more {name} than others are left out because they have {lack}. The risks and curves are therefore not "
                    + "those of all patients, and the other figures may be biased.",
                ByOption = lack == NoSlide ? "Add their slides, or correct their files." : AdviseOnTimes(ownLost, hasMap: false),
                ByMap = lack == NoSlide ? null : AdviseOnTimes(ownLost, hasMap: true),
            };
        }
    }

    /// <summary>Finds a table that marks only the events, so that every censored patient seems to have no outcome.</summary>
    private InventoryDoubt? FindUnmarked(List<Candidate> scope)
    {
        var unmarked = scope.Count(patient => double.IsNaN(patient.Outcome));
        var events = scope.Count(patient => patient.Outcome == 1);
        var isOnlyEvents = events >= MinUnmarked && events + unmarked == scope.Count;
        if (protocol.Task is not (SurvivalTask or BinaryTask) || !isOnlyEvents || unmarked < Math.Max(MinUnmarked, scope.Count / 10))
            return null;

        var others = protocol.Task is SurvivalTask ? "censored" : "negative";
        var words = $"Leaving out depends on the outcome{NameHospital(scope)}: nobody is {others}, and {unmarked:N0} patients have no "
            + $"value of '{protocol.Task.OutcomeVariables[^1]}'. If they had no event, the study would contain only those who had one.";

        return new InventoryDoubt(words, IsStop: unmarked >= ManyUnmarked)
        {
            Check = DataChecks.Exclusions,
            ForReport = $"Patients without a known event are left out, and nobody among the others is {others}. The risks and curves may "
                + "be far too high.",
            ByOption = $"Write 0 or '{others}' into the empty cells of those who had no event.",
        };
    }

    /// <summary>Gets the function that names a patient's class. A number has those above its median as one class.</summary>
    private Func<Candidate, string> NameClasses(List<Candidate> known)
    {
        if (protocol.Task is RegressionTask)
        {
            var median = known.Select(patient => patient.Outcome).Order().ElementAt((known.Count - 1) / 2);
            return patient => patient.Outcome > median ? "patients with a high outcome" : "patients with a low outcome";
        }

        return patient => protocol.Task switch
        {
            SurvivalTask => patient.Outcome == 1 ? "patients with the event" : "censored patients",
            BinaryTask => patient.Outcome == 1 ? "positive patients" : "negative patients",
            _ => $"patients of the class {CohortInventory.NameOutcome(protocol.Task, (float)patient.Outcome)}",
        };
    }

    private string NameHospital(List<Candidate> scope) => scope == candidates ? "" : $" at {scope[0].Site.Cohort.Site}";

    /// <summary>Says which cells the lost patients lack, and proposes a column that has their times, such as the last contact.</summary>
    private string AdviseOnTimes(List<Candidate> lost, bool hasMap)
    {
        var site = lost[0].Site;
        var variable = ((SurvivalTask)protocol.Task).Time;
        var (ends, start) = VariableReader.SourceOf(site.Source.Map, variable);
        var dated = lost.FindAll(patient => ends.Any(patient.HasTimeIn));
        if (start.Length > 0 && 2 * dated.Count(patient => !patient.HasTimeIn(start)) > lost.Count)
            return $"Their time has no start. Fill in their cells of column '{start}'.";
        if (2 * dated.Count > lost.Count)
            return $"Their times are impossible, or listed as missing. Correct their cells of '{string.Join("' and '", ends)}'.";

        var patients = site.Tables.Patients;
        var columns = site.ListColumns().Where(name => name != start)
            .Select(name => new DraftColumn(name, [.. patients.Select(id => site.ReadCell(id, name))])).ToList();
        var time = columns.Find(column => column.Name.Equals(ends[0], StringComparison.OrdinalIgnoreCase));
        var found = time is null ? null : LastContact.Find(time, columns.Where(column => !ends.Contains(column.Name)));
        var further = found?.Name ?? "COLUMN";

        // The first known column counts, so that of the event must come before that of the last contact.
        var hadEvent = lost[0].Outcome == 1;
        string[] all = hadEvent ? [further, .. ends] : [.. ends, further];
        var missing = hadEvent ? "the time of their event" : "their last contact";
        var advice = found is null ? $"Add {missing} to the table" : $"If '{found.Name}' has {missing}";
        if (!hasMap && protocol.IsEvaluation)
        {
            var match = $"{variable}={(start.Length > 0 ? $"{start}.." : "")}{string.Join(',', all)}";
            return $"{advice}, {(found is null ? "and " : "")}use: --match {ShellWord.Quote(match)}";
        }

        if (!hasMap)
            return $"{advice}, {(found is null ? "and " : "")}use: --time {string.Join(' ', all.Select(ShellWord.Quote))}";

        var from = start.Length > 0 ? $"from: {DataDoubt.Quote(start)}, " : "";
        return $"{advice}, {(found is null ? "and " : "")}write into the site's map: "
            + $"times: {{{DataDoubt.Quote(variable)}: {{{from}to: [{string.Join(", ", all.Select(DataDoubt.Quote))}]}}}}";
    }

    /// <summary>A patient who meets the criteria.</summary>
    /// <param name="Outcome">Her class, event or number; NaN if unknown.</param>
    private sealed record Candidate(InventoriedSite Site, string Id, double Outcome, bool HasSlide, bool HasTime)
    {
        public bool HasUnusableSlide { get; init; }

        /// <summary>Gets whether her cell has a date or a number. A 0 may stand for an event that has not happened.</summary>
        public bool HasTimeIn(string column)
        {
            var cell = Site.ReadCell(Id, column);
            if (DateCell.IsWritten(cell))
                return !DateCell.IsPlaceholder(cell);
            return Math.Abs(NumberCell.Parse(cell, '.')) > 0;
        }
    }
}
