using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Drafts the analyses.</summary>
internal static partial class DraftAnalyses
{
    /// <summary>The share of the patients who must have all variables that are adjusted for.</summary>
    private const double MinComplete = 0.85;

    /// <summary>An established factor is worth more missing values.</summary>
    private const double MinCompleteEstablished = 2.0 / 3;

    /// <summary>With up to so many training patients, a third risk group would end the survival curves early.</summary>
    private const int MaxSmallStudy = 300;

    /// <summary>The threshold that every draft has.</summary>
    private const double UsualThreshold = 0.2;

    /// <summary>The rank of a variable that is no established factor.</summary>
    private const int OtherRank = 5;

    /// <summary>Gets a variable's place in the order in which the ratios are adjusted for it. Referees ask for the first ones.</summary>
    public static int RankTerm(string name)
    {
        var words = ColumnName.ToWords(name);
        if (Stage().IsMatch(words))
            return 0;
        if (Grade().IsMatch(words))
            return 1;
        if (Nodes().IsMatch(words))
            return 2;
        if (name.StartsWith("age", StringComparison.OrdinalIgnoreCase))
            return 3;
        return SiteOrVirus().IsMatch(words) ? 4 : OtherRank;
    }

    public static bool IsEstablished(Variable variable) => RankTerm(variable.Name) < OtherRank;

    /// <summary>Gets the share of the patients who must be left in the regression once it has a variable.</summary>
    public static double GetMinComplete(Variable variable) => IsEstablished(variable) ? MinCompleteEstablished : MinComplete;

    /// <summary>Gets the terms that an established factor may take, so that those after it get theirs. A number takes one.</summary>
    public static int ShareTerms(int room, IEnumerable<Variable> later)
    {
        var established = later.Where(IsEstablished).ToList();
        var numbers = established.Count(variable => variable.Type == VariableType.Number);
        var sharing = 1 + established.Count - numbers;
        var equalShare = (int)Math.Ceiling((double)(room - numbers) / sharing);

        // Patients without a value can be a further level.
        var needed = established.Count + established.Count(variable => variable.Codes.Contains(Variable.NotKnown));
        return Math.Min(equalShare, room - needed);
    }

    /// <summary>
    /// Chooses the second threshold near the share of positive patients, which a model's predictions surround. The protocol goes to
    /// everybody, so it is rounded coarsely.
    /// </summary>
    public static ImmutableArray<double> ChooseThresholds(long positives, long patients)
    {
        if (positives == 0)
            return [UsualThreshold, 0.5];

        var prevalence = (double)positives / patients;
        return prevalence switch
        {
            < 0.075 => [0.05, UsualThreshold],
            < UsualThreshold => [0.1, UsualThreshold],
            _ => [UsualThreshold, Math.Clamp(Math.Round(prevalence, 1), 0.3, 0.9)],
        };
    }

    public static AnalysesSpec Build(DraftBasis basis, IReadOnlySet<SiteId> training, bool hasBags)
    {
        var analyses = new AnalysesSpec();
        var time = FindScaledTime(basis);
        var hasRatios = basis.Task is BinaryTask || time is not null;
        if (!hasRatios)
            return analyses;

        var levels = basis.ChooseTerms(training, hasBags);
        var terms = levels.ConvertAll(term => term.Variable);
        ImmutableArray<CodeMerger> mergers = [.. levels.SelectMany(term => term.Mergers)];
        analyses = analyses with { Subgroups = ChooseSubgroups(terms), MergeCodes = mergers.IsEmpty ? null : mergers };

        // With slides, even an empty list asks for the ratio of their score.
        if (hasBags || terms.Count > 0)
            analyses = analyses with { AdjustFor = [.. terms.Select(variable => variable.Name)] };

        var hospitals = basis.Hospitals.Where(hospital => training.Contains(hospital.Id)).ToList();
        if (time is null)
        {
            var outcomes = hospitals.Select(hospital => hospital.Outcomes).Where(counts => counts.Length == 2).ToList();
            var positives = outcomes.Sum(counts => counts[1]);
            return analyses with { Thresholds = ChooseThresholds(positives, outcomes.Sum(counts => counts.Sum())) };
        }

        var patients = hospitals.Sum(hospital => hospital.ForTraining);
        var groups = patients > MaxSmallStudy ? RiskGroups.Usual : 2;
        return analyses with { RiskGroups = groups, Times = RiskGroups.GetUsualTimes(time) };
    }

    /// <summary>Finds the time of a survival study; null for other tasks, or if it has no scale from which to choose intervals.</summary>
    private static Variable? FindScaledTime(DraftBasis basis)
    {
        if (basis.Task is not SurvivalTask survival)
            return null;
        return basis.Dictionary.FirstOrDefault(variable => variable.Name == survival.Time && variable is { Typical: > 0, Spread: > 0 });
    }

    /// <summary>Divides the patients at the typical value of the first number, and by each variable with few codes.</summary>
    private static ImmutableArray<SubgroupSpec>? ChooseSubgroups(List<Variable> terms)
    {
        var subgroups = new List<SubgroupSpec>();
        if (terms.Find(variable => variable.Type == VariableType.Number) is { } number)
            subgroups.Add(new SubgroupSpec { Variable = number.Name, Cuts = [number.Typical!.Value] });
        foreach (var coded in terms.Where(variable => variable is { Type: VariableType.Code, Codes.Length: <= AnalysesSpec.MaxLevels }))
            subgroups.Add(new SubgroupSpec { Variable = coded.Name });

        if (subgroups.Count == 0)
            return null;
        return [.. subgroups.Take(AnalysesSpec.MaxSubgroups)];
    }

    // The words of pathologists, also in German, French and Spanish.
    [GeneratedRegex(@"stag(e|ing)|stadi|\bstade\b|estad[i\u00ed]o|\b(uicc|ajcc|figo|bclc|tnm|[cp][tn])\b")]
    private static partial Regex Stage();

    [GeneratedRegex(@"grad(e|ing)|\bgrado?\b|gleason|isup|fuhrman|nottingham|differen[tz]i")]
    private static partial Regex Grade();

    // The number of nodes that were removed describes the operation, and not the tumour.
    [GeneratedRegex(@"^(?!.*(resect|examin|remov|total|harvest|entfernt)).*(\b(lymph)?nod(es?|al)\b|lymphknoten|ganglio(ns|s)\b)")]
    private static partial Regex Nodes();

    [GeneratedRegex(@"\b(tumou?r|primary|anatomic(al)?) (sub)?(site|location)\b|lo[ck]ali[sz]ation|\bp ?16\b|\bhpv\b")]
    private static partial Regex SiteOrVirus();
}
