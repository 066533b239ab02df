namespace Lamella.Cli;

/// <summary>Finds out what a table's columns mean: from the options, then from the study's stored request, then by asking.</summary>
internal sealed class PilotInterview(PatientSheets sheets, StudyEntry entry, PilotTerminal terminal)
{
    /// <summary>The answer for no predictor, or no column of hospitals.</summary>
    public const string None = "none";

    private const string Survival = "the time to an event (survival)";

    private readonly List<DraftColumn> columns = sheets.Columns;

    /// <param name="external">The words of <c>--external</c>; null if it is not given.</param>
    /// <inheritdoc cref="StoredRequest.Complete" path="/param"/>
    /// <exception cref="LamellaException">Nobody can say which column has the patient's id.</exception>
    public async Task<StudyDraftRequest> CompleteAsync(StudyDraftRequest given, string[]? external, string source)
    {
        if (OutcomeBesideTime.IsEvent(given.Outcome, given.Time, given.Event + given.Censored))
            given = given with { Outcome = "", Event = given.Outcome };
        if (given.Predictors is { } written)
            given = given with { Predictors = ColumnOption.ListNames(written, columns) };
        if (given.AdjustFor is { } confounders)
            given = given with { AdjustFor = ColumnOption.ListNames(confounders, columns) };

        var stored = new StoredRequest(entry, terminal);
        var request = stored.Complete(given, sheets, source);

        // Whoever corrects reversed codes in her table must not get them reversed again.
        if (given.Event + given.Censored == "" && stored.HasOtherOutcomes(sheets))
            request = await AskForEventAgainAsync(request);

        var patient = await sheets.AskForPatientColumnAsync(request.Patients.FirstOrDefault(""), source, terminal);
        request = request with { Patients = [patient], HeldOut = FindHeldOut(external) };
        request = request with { Site = FindHospitals(request.Site, request.HeldOut) };
        if (terminal.CanAsk && request.Outcome.Length == 0)
            request = await AskForOutcomeAsync(request);
        return request;
    }

    private static List<string> Names(IEnumerable<DraftColumn> some) => [.. some.Select(column => column.Name)];

    private async Task<StudyDraftRequest> AskForOutcomeAsync(StudyDraftRequest request)
    {
        var candidates = columns.FindAll(column => column.Name != request.Patients[0] && column.Name != request.Site);
        candidates.RemoveAll(column => column.Name == request.HeldOut?.Column);
        if (StoredRequest.NamesOutcome(request))
            return await AskSurvivalAsync(request, candidates);

        var (time, eventColumn) = DraftGuess.Survival(candidates);
        var seemsSurvival = time is not null && (eventColumn ?? DraftGuess.Censoring(candidates)) is not null;
        var usual = seemsSurvival ? Survival : DraftGuess.Outcomes(candidates).FirstOrDefault()?.Name;
        var outcome = await terminal.ChooseAsync("What should be predicted?", "--outcome COLUMN", [.. Names(candidates), Survival], usual);
        if (outcome == Survival || (seemsSurvival && outcome == time!.Name))
            return await AskSurvivalAsync(request, candidates);
        return request with { Outcome = outcome };
    }

    /// <summary>What the numbers of one table meant says nothing about another. Words keep their meaning.</summary>
    private async Task<StudyDraftRequest> AskForEventAgainAsync(StudyDraftRequest request)
    {
        var (name, values) = ColumnOption.Parse(request.Event + request.Censored, columns);
        var wasAboutNumbers = request.Censored.Length > 0 || values?.Any(char.IsLetter) is false;
        if (!wasAboutNumbers || CommonColumns.Find(sheets.Table, name) is not { } column)
            return request;
        return request with { Event = await AskForEventAsync(column), Censored = "" };
    }

    /// <returns>The value of <c>--event</c>.</returns>
    private async Task<string> AskForEventAsync(DraftColumn column)
    {
        var values = DraftGuess.Spellings(column).Values.Select(CodeNormaliser.Of).Order(StringComparer.Ordinal).ToList();
        var option = $"--event {ShellWord.Quote($"{column.Name}=VALUE")}";
        var value = await terminal.ChooseAsync($"Which value of {column.Name} means that the event happened?", option, values);
        return $"{column.Name}={value}";
    }

    /// <summary>Only a new pilot guesses, so that a finished one keeps its patients.</summary>
    private HeldOutRows? FindHeldOut(string[]? external)
    {
        if (external is [None])
            return null;
        if (external is not null)
            return HeldOutRows.Parse(external, columns);
        if (entry.Request is { } stored)
            return stored.HeldOut is { } known ? RequireColumn(known) : null;

        var guessed = HeldOutRows.Guess(columns);
        if (guessed is not null)
            terminal.Say($"Column '{guessed.Column}' marks external patients, so they only test. To train on them: --external {None}");
        return guessed;
    }

    /// <summary>Without their column, the external patients would train.</summary>
    private HeldOutRows RequireColumn(HeldOutRows heldOut)
    {
        if (sheets.Has(heldOut.Column))
            return heldOut;

        var fault = $"The table lacks the column '{heldOut.Column}', which marks external patients.";
        throw new LamellaException(ErrorCodes.ColumnUnknown, fault,
            $"Name their column with --external COLUMN=VALUE. To train on all patients, add: --external {None}");
    }

    /// <returns>The column that names several hospitals; empty for none.</returns>
    private string FindHospitals(string named, HeldOutRows? heldOut)
    {
        if (named.Length > 0)
            return named == None ? "" : named;
        if (entry.Request is { } stored)
            return sheets.Has(stored.Site) ? stored.Site : "";

        var found = columns.Find(column => ColumnName.IsOfHospital(column.Name));
        var external = found?.Name == heldOut?.Column ? heldOut?.Values.Length ?? 0 : 0;
        if (found is null || DraftGuess.Spellings(found).Count - external < 2 || !DraftGuess.HasFewPatients(found))
            return "";

        terminal.Say($"Column '{found.Name}' names several hospitals, so the report compares them. To treat them as one: --site {None}");
        return found.Name;
    }

    private async Task<StudyDraftRequest> AskSurvivalAsync(StudyDraftRequest request, List<DraftColumn> candidates)
    {
        var guess = DraftGuess.Survival(candidates);
        if (request.Time.Length == 0)
        {
            const string Question = "Which column has the time or date of the event, or else of the last contact?";
            request = request with { Time = await terminal.ChooseAsync(Question, "--time COLUMN", Names(candidates), guess.Time?.Name) };
        }

        request = await AskForLastContactAsync(request, candidates);
        if (candidates.Find(column => column.Name == request.Event && column.Cells.Contains("2")) is { } numbered)
            return request with { Event = await AskForEventAsync(numbered) };
        if (request.Event + request.Censored != "")
            return request;

        var usual = guess.Event ?? DraftGuess.Censoring(candidates);
        var name = await terminal.ChooseAsync("Which column says who had the event?", "--event COLUMN", Names(candidates), usual?.Name);
        return request with { Event = await AskForEventAsync(candidates.First(column => column.Name == name)) };
    }

    /// <summary>Asks for a second column of times where the first has many gaps, unless an earlier answer has settled that.</summary>
    private async Task<StudyDraftRequest> AskForLastContactAsync(StudyDraftRequest request, List<DraftColumn> candidates)
    {
        var time = candidates.Find(column => column.Name.Equals(request.Time, StringComparison.OrdinalIgnoreCase));
        if (time is null || request.FurtherTimes.Count > 0 || entry.Request?.Time == request.Time || !LastContact.IsNeeded(time))
            return request;

        var others = candidates.FindAll(column => column != time && column.Name != request.Start);
        var question = $"Many patients have no {time.Name}. Which column has the time or date of their last contact?";
        var usual = LastContact.Find(time, others)?.Name;
        var answer = await terminal.ChooseAsync(question, "--time COLUMN COLUMN", [.. Names(others), None], usual);
        return answer == None ? request : request with { FurtherTimes = [answer] };
    }
}
