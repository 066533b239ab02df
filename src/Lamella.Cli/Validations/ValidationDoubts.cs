namespace Lamella.Cli;

/// <summary>Looks for signs that a cohort's data mean something else than the study's, so that the model is not blamed for that.</summary>
internal sealed class ValidationDoubts(ValidationRequest request, PilotTerminal terminal)
{
    /// <summary>Some slides of any laboratory are unusual. More than this share points to the stain, the scanner or the encoder.</summary>
    private const double MaxUnlikeShare = 0.25;

    /// <summary>A useless model falls so many standard errors below chance in about one of 700 cohorts.</summary>
    private const double Chance = 0.5, MinErrorsBelowChance = 3;

    /// <summary>Says the doubts.</summary>
    /// <returns>Those that the cohort's report does not find by itself.</returns>
    /// <exception cref="LamellaException">No patient is left, or the outcome seems reversed.</exception>
    public ImmutableArray<string> Check(PilotPatients patients, Lazy<CohortExamples> examples, SiteMap map)
    {
        var count = patients.Ids.Count();
        if (count == 0)
        {
            throw new LamellaException(ErrorCodes.CohortEmpty, $"No patient of '{request.Name}' can test the model.",
                "See above why they are left out. A patient needs an outcome and a slide, and must not have trained the model.");
        }

        RequireBetterThanChance(examples.Value, map);
        var unlike = examples.Value.CountUnlike();
        if (unlike == 0)
            return [];

        var counted = $"The slides of {unlike} of {count} patients are unlike those of the model\u2019s study. They are tested too.";
        if (unlike <= MaxUnlikeShare * count)
        {
            terminal.Say(counted);
            return [];
        }

        var warning = $"{counted} The cause may be another stain, scanner or encoder.";
        terminal.Say($"Warning: {warning}");
        return [warning];
    }

    /// <summary>A model that does not suit a cohort guesses. It is far worse than that only if the outcome is misread.</summary>
    private void RequireBetterThanChance(CohortExamples examples, SiteMap map)
    {
        var task = examples.Protocol.Task;
        var variable = task.OutcomeVariables[^1];
        if (task is not (BinaryTask or SurvivalTask) || map.Confirmed.Contains(variable) || request.Rows is not null)
            return;
        if (examples.Measure() is not { } figure)
            return;

        // The variance of an AUC under chance (Mann and Whitney), because a perfectly reversed cohort has none of its own.
        var events = examples.Hospitals.Values.SelectMany(own => own.Cohort.Patients).Count(patient => patient.OutcomeValue == 1);
        var others = task is SurvivalTask ? examples.Patients.Count - 1 : examples.Patients.Count - events;
        var variance = (events + others + 1.0) / (12.0 * events * others);
        if (figure.Value > Chance - (MinErrorsBelowChance * Math.Sqrt(variance)))
            return;

        var column = VariableReader.SourceOf(map, variable).To[0];
        var match = ShellWord.Quote($"{variable}:CELL=CODE");
        throw new LamellaException(ErrorCodes.DataDoubtful,
            $"The model is far worse than guessing for these patients, so the codes of '{column}' may be reversed.",
            $"Compare the reading above with what they mean. To change it, add for each cell: --match {match}"
                + $"\nIf the data are right as they are, add: --confirm {ShellWord.Quote(variable)}");
    }
}
