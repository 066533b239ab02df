namespace Lamella.Evidence;

/// <summary>Takes from a local study's ratios and survival curves what would describe a few of a group's patients.</summary>
internal sealed class PooledEffects(int patients, int smallestCell)
{
    /// <summary>The points of a curve between two of the protocol's times.</summary>
    private const int Steps = 6;

    public EffectFindings HideSizes(EffectFindings effects, int? events)
    {
        var sizes = effects.Alone.Concat(effects.Adjusted).Select(term => term.Size?.Patients ?? 0).Append(patients).Append(0).ToList();

        // A size that lies just below another would tell how few patients lack a value.
        Effect Hide(Effect term)
        {
            if (term.Size is not { } size || size.Patients == patients)
                return term;
            var isTelling = sizes.Exists(other => IsSmall(Math.Abs(other - size.Patients)));
            return term with { Size = isTelling ? null : size with { Events = null } };
        }

        return effects with
        {
            Alone = [.. effects.Alone.Select(Hide)],
            Adjusted = [.. effects.Adjusted.Select(Hide)],
            Subgroups = [.. effects.Subgroups.GroupBy(level => level.Variable).SelectMany(levels => HideLevels([.. levels], events ?? 0))],
        };
    }

    /// <summary>Withholds the ratio of two codes if either has few patients of an outcome, whom its standard error would count.</summary>
    public EffectFindings HideRareCodes(EffectFindings effects, GroupEstimates figures, TalliedPatients members)
    {
        var plan = figures.Plan.Effects;
        var ofAlone = plan.Alone.SelectMany(fit => MarkRareCodes(fit, figures.Totals, members));
        var ofAdjusted = plan.Adjusted is null ? [] : MarkRareCodes(plan.Adjusted, figures.Totals, members);
        Effect Hide(Effect term, bool isRare) => isRare ? term with { LogRatio = null, StandardError = null } : term;
        return effects with { Alone = [.. effects.Alone.Zip(ofAlone, Hide)], Adjusted = [.. effects.Adjusted.Zip(ofAdjusted, Hide)] };
    }

    /// <summary>Reads a curve only at round times, between which no patient leaves, or at least the smallest cell.</summary>
    /// <param name="times">The protocol's times, which are tried first.</param>
    public RiskCurve Thin(RiskCurve curve, ImmutableArray<double> times)
    {
        var cuts = new PatientCuts(curve.Size.Patients, smallestCell);
        var step = times[0] / Steps;
        var between = Enumerable.Range(1, (int)(curve.Points[^1].Time / step)).Select(count => times[0] * count / Steps);
        List<SurvivalPoint> points = [curve.Points[0]];
        foreach (var time in times.Union(between))
        {
            var reached = curve.Points.Last(point => point.Time <= time);
            if (reached.AtRisk > 0 && cuts.TryAdd(curve.Size.Patients - (int)reached.AtRisk))
                points.Add(reached with { Time = time });
        }

        return curve with { Points = [.. points.OrderBy(point => point.Time)] };
    }

    private bool IsSmall(int count) => ShownCount.IsSmall(count, smallestCell);

    private IEnumerable<bool> MarkRareCodes(StratifiedFit fit, TallyTotals totals, TalliedPatients members)
    {
        var rows = members.ListStrata().SelectMany(stratum => fit.ReadRows(stratum, totals)).ToList();
        var all = members.Scored;
        var lacking = new GroupSize(all.Count - rows.Count, (int)all.Outcome.Sum() - rows.Count(row => row.IsEvent));

        // At one hospital, a plain odds ratio gives the table of code by outcome, and so the outcomes of those who lack the code.
        var isPlainOddsRatio = all.Time.Length == 0 && fit.Terms.DistinctBy(term => term.Variable).Count() == 1;
        var showsOthers = isPlainOddsRatio && members.ListStrata().Count == 1 && HasRareOutcome(lacking);
        foreach (var (place, term) in fit.Terms.Index())
        {
            var ofVariable = Enumerable.Range(0, fit.Terms.Length).Where(other => fit.Terms[other].Variable == term.Variable).ToList();
            var withCode = rows.FindAll(row => row.Terms[place] == 1);
            var withFirstCode = rows.FindAll(row => ofVariable.TrueForAll(other => row.Terms[other] == 0));
            yield return term.Level > 0 && (showsOthers || HasRareOutcome(withCode) || HasRareOutcome(withFirstCode));
        }
    }

    private bool HasRareOutcome(List<FitRow> rows)
    {
        var events = rows.Count(row => row.IsEvent);
        return Math.Min(events, rows.Count - events) < smallestCell;
    }

    private bool HasRareOutcome(GroupSize size) =>
        size.Patients > 0 && Math.Min(size.Events!.Value, size.Patients - size.Events.Value) < smallestCell;

    /// <summary>The patients without a value are a further level. The interval of a figure would give a level's outcomes away.</summary>
    private IEnumerable<SubgroupEffect> HideLevels(List<SubgroupEffect> levels, int events)
    {
        var sizes = levels.ConvertAll(level => level.Score.Size ?? new GroupSize(0, 0));
        sizes.Add(new GroupSize(patients - sizes.Sum(size => size.Patients), events - sizes.Sum(size => size.Events)));
        var shown = ShownCount.Hide(sizes.ConvertAll(size => size.Patients), smallestCell);
        var hidesAll = sizes[..^1].Exists(HasRareOutcome);

        // A few patients without a value would follow by subtraction. The level whose counts are withheld with them hides its figure too.
        var named = sizes[..^1].Index().ToList();
        var counted = IsSmall(sizes[^1].Patients) ? named.MaxBy(size => size.Item.Patients) : named.MinBy(size => size.Item.Patients);
        int? companion = HasRareOutcome(sizes[^1]) ? counted.Index : null;
        foreach (var (i, level) in levels.Index())
        {
            var score = shown[i].Value is null ? level.Score with { Size = null } : level.Score;
            if (IsSmall(sizes[i].Patients))
                score = score with { LogRatio = null, StandardError = null };
            yield return level with { Score = score, Figure = hidesAll || i == companion ? null : level.Figure };
        }
    }
}
