namespace Lamella.Cli;

/// <summary>Looks for signs that a cohort's data mean something else than the study's, so that the model is not blamed for that.</summary>
internal sealed class ValidationDoubts(ValidationRequest request, PilotTerminal terminal)
{
    /// <summary>Some slides of any laboratory are unusual. More than this share points to the stain, the scanner or the encoder.</summary>
    private const double MaxUnlikeShare = 0.25;

    /// <summary>Says the doubts.</summary>
    /// <returns>Those that the cohort's report does not find by itself.</returns>
    /// <exception cref="LamellaException">No patient is left, or a column seems to have another unit.</exception>
    public ImmutableArray<string> Check(PilotPatients patients, Func<int> countUnlike)
    {
        var count = patients.Ids.Count();
        if (count == 0)
        {
            throw new LamellaException(ErrorCodes.CohortEmpty, $"No patient of '{request.Name}' can test the model.",
                "See above why they are left out. A patient needs an outcome and a slide, and must not have trained the model.");
        }

        RequireUnits(patients.Doubts.FindAll(doubt => doubt.Conversion is not null));
        foreach (var doubt in patients.Doubts)
            terminal.Say($"Warning: {doubt.Words}");

        var unlike = countUnlike();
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

    /// <summary>A part of the pilot's own table has the units of its study.</summary>
    private void RequireUnits(List<DataDoubt> doubts)
    {
        if (doubts.Count == 0 || request.Rows is not null)
            return;

        var options = string.Join(' ', doubts.Select(doubt => $"--confirm {ShellWord.Quote(doubt.Variable)}"));
        throw new LamellaException(ErrorCodes.DataDoubtful, string.Join('\n', doubts.Select(doubt => doubt.Words)),
            $"Convert them in the table. If they are right as they are, add: {options}");
    }
}
