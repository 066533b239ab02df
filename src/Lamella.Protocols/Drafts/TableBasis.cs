using static Lamella.Protocols.YamlText;

namespace Lamella.Protocols;

/// <summary>Gets the basis of a draft from the patients' tables.</summary>
internal static class TableBasis
{
    public static DraftBasis Read(DraftPlan plan)
    {
        ImmutableArray<Variable> dictionary = [.. plan.Variables.Select(column => DictionaryLine.ToVariable(column, plan))];
        return new DraftBasis
        {
            Heading = $"Drafted from {OneLine(plan.File)} ({plan.Tables.Sum(t => t.Columns.Max(c => c.Cells.Length))} rows). Write the "
                + "lines marked WRITE, confirm those marked CHECK, which hold a guess, then run 'study check'.",
            Dictionary = dictionary,
            DictionaryLines = ListDictionary(plan).Concat(AskForWords(plan, dictionary)),
            Clinical = [.. plan.Predictors.Select(column => column.Name)],
            Include = plan.Criteria.All is { IsEmpty: false } criteria ? criteria : null,
            Stain = plan.Stain,
            SlideRemarks = SlideNotes.Of(plan),
            Task = plan.Task.Spec,
            TaskRemark = RemarkOn(plan.Task),
            HasSplitColumn = plan.Split is not null,
            Hospitals = [.. plan.Sites.Select(s => Count(plan, s.Id, s.Table, s.Cell))],
            ChooseTerms = (training, hasScore) => new TableTerms(plan, dictionary, training).Choose(hasScore),
            AmendAnalyses = (drafted, _) => plan.Subgroups is { } named ? drafted with { Subgroups = named.ToSpecs(dictionary) } : drafted,
        };
    }

    /// <inheritdoc cref="DraftOptions.IsPilot"/>
    public static DraftBasis ReadForPilot(DraftPlan plan)
    {
        var basis = Read(plan);
        var outcome = OneLine(plan.Outcome?.Name ?? VariableNames.NameEndpoint(plan.Time!.Name, plan.Event!.Name)).Replace('_', ' ');
        var inputs = InputSpec.NameOf(hasSlides: true, hasClinical: !basis.Clinical.IsEmpty);
        return basis with
        {
            Heading = $"Drafted by 'pilot' from {OneLine(plan.File)}. Lines marked CHECK hold a guess. After an edit, repeat the command.",
            Title = $"Prediction of {outcome} from {inputs}",
            Question = $"Do the {inputs} predict {outcome}?",
            RequiresSlides = true,
            IsForOneComputer = true,
        };
    }

    private static string RemarkOn(DraftTask task) => task.Spec switch
    {
        SurvivalTask { CompetingEvents: true } => "CHECK: a further status is censored; remove competingEvents if it is no event",
        SurvivalTask => "CHECK: the event is 1 where it happened",
        MulticlassTask several =>
            $"CHECK; for two classes: {{kind: binary, outcome: {Of(several.Outcome)}, positive: [the codes that mean yes]}}",
        _ when task.LacksPositive => $"WRITE: the positive class, one of {OneLine(string.Join(", ", task.Codes))}",
        _ when task.Negatives.Length > 1 => $"CHECK: these codes are negative: {OneLine(string.Join(", ", task.Negatives))}",
        _ => task.IsGuessed ? "CHECK: the rarer class is the positive one" : "",
    };

    private static DraftHospital Count(DraftPlan plan, string id, DraftTable table, string cell)
    {
        DraftColumn Own(DraftColumn common) => CommonColumns.Named(table, common.Name)!;
        var outcomes = new[] { plan.Outcome, plan.Time, plan.Event }.OfType<DraftColumn>()
            .Select(c => (Own(c).Cells, Missing: DraftGuess.Missing(c))).ToList();
        var isInDoubt = plan.HasDoubtfulCriterion(plan.HospitalOf(table, cell));
        bool IsAtHospital(int row) => plan.Site is null || plan.Site.Cells[row] == cell;
        bool MayBeIncluded(int row) => isInDoubt || plan.Criteria.Includes(table, row);
        bool HasOutcome(int row) => outcomes.TrueForAll(o => o.Cells[row].Length > 0 && !o.Missing.Contains(o.Cells[row]));

        var ids = plan.PatientOf(table).Cells;
        var eligible = Enumerable.Range(0, ids.Length).Where(IsAtHospital).Where(MayBeIncluded).Where(HasOutcome);
        var rows = eligible.DistinctBy(row => ids[row]).ToList();
        var outcome = Own(plan.Outcome ?? plan.Event!);
        ImmutableArray<long> CountOutcomes(IEnumerable<int> some) => plan.Task.Count(some.Select(row => outcome.Cells[row]));
        if (plan.Split is null)
            return new DraftHospital(new SiteId(id), cell, rows.Count) { Outcomes = CountOutcomes(rows) };
        var split = Own(plan.Split);
        var marks = rows.ConvertAll(row => split.Cells[row]);
        return new DraftHospital(new SiteId(id), cell, rows.Count)
        {
            ForTraining = marks.Count(SplitMarks.IsTraining),
            ForTesting = marks.Count(SplitMarks.IsTest),
            Outcomes = CountOutcomes(rows.Where(row => SplitMarks.IsTraining(split.Cells[row]))),
        };
    }

    /// <summary>A draft never guesses a unit from the values, so it asks the author.</summary>
    private static IEnumerable<string> AskForWords(DraftPlan plan, ImmutableArray<Variable> dictionary)
    {
        const int MaxNamed = 8;
        yield return "# To name the outcome or a variable in the report, add a few words to its line, such as meaning: Tumour size";

        var used = plan.Variables.Where(column => plan.IsPredictor(column) || column == plan.Outcome || column == plan.Time);
        var withoutUnit = dictionary.IntersectBy(used.Select(column => column.Name), variable => variable.Name)
            .Where(variable => variable is { Type: VariableType.Number, Unit: "" })
            .Select(variable => Of(variable.Name))
            .ToList();
        if (withoutUnit.Count == 0)
            yield break;
        var names = string.Join(", ", withoutUnit.Take(MaxNamed)) + (withoutUnit.Count > MaxNamed ? " and others" : "");
        yield return $"# CHECK: the table states no unit for {names}. Where there is one, add it for the figures, such as unit: years";
    }

    private static IEnumerable<string> ListDictionary(DraftPlan plan)
    {
        yield return "dictionary:   # only what was known before the outcome (knownAt: diagnosis) may predict";
        yield return "  # typical and spread scale a number. A scale from the table is a rounded mean and deviation without the extreme "
            + "values. The protocol goes to everybody: prefer general knowledge where you have it.";
        foreach (var column in plan.Variables)
            yield return DictionaryLine.Of(column, plan);
        if (plan.OtherOutcomes.Count > 0)
            yield return $"# CHECK the outcome. Also named like one: {string.Join(", ", plan.OtherOutcomes.Select(c => Of(c.Name)))}";
    }
}
