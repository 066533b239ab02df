namespace Lamella.Cli;

/// <summary>Finds out what a table's columns mean: from the options, then from the pilot's earlier answers, then by asking.</summary>
internal sealed class PilotInterview(PatientSheets sheets, PilotRecord earlier, PilotTerminal terminal)
{
    /// <summary>The answer for no predictor, or no column of hospitals.</summary>
    public const string None = "none";

    private const string Survival = "the time to an event (survival)";

    private readonly List<DraftColumn> columns = sheets.Columns;

    /// <summary>Reads a list of predictors. A comma separates names, unless it is a part of one.</summary>
    public List<string> ReadPredictors(IEnumerable<string> written)
    {
        const StringSplitOptions Tidy = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
        return [.. written.SelectMany(text => Has(text) ? [text] : text.Split(',', Tidy)).Where(name => name != None)];
    }

    /// <param name="external">The words of <c>--external</c>; null if it is not given.</param>
    /// <exception cref="LamellaException">Nobody can say which column has the patient's id.</exception>
    public async Task<StudyDraftRequest> CompleteAsync(StudyDraftRequest request, string[]? external)
    {
        if (OutcomeBesideTime.IsEvent(request.Outcome, request.Time, request.Event + request.Censored))
            request = request with { Outcome = "", Event = request.Outcome };

        var namesEvent = request.Event + request.Censored != "";
        request = Recall(request);
        if (!namesEvent && (IsOtherTable(request) || HaveEventsChanged(request)))
            request = await AskForEventAgainAsync(request);
        var patient = await sheets.AskForPatientColumnAsync(request.Patients.FirstOrDefault(""), terminal);
        var site = request.Site.Length == 0 && earlier.IsPooled ? None : request.Site;
        request = request with { Patients = [patient], HeldOut = FindHeldOut(external) };
        request = request with { Site = FindHospitals(site, request.HeldOut) };
        if (!terminal.CanAsk || request.Outcome.Length > 0)
            return request;

        var candidates = columns.FindAll(column => column.Name != patient && column.Name != request.Site);
        candidates.RemoveAll(column => column.Name == request.HeldOut?.Column);
        if (NamesOutcome(request))
            return await AskSurvivalAsync(request, candidates);

        var (time, eventColumn) = DraftGuess.Survival(candidates);
        var seemsSurvival = time is not null && (eventColumn ?? DraftGuess.Censoring(candidates)) is not null;
        var usual = seemsSurvival ? Survival : DraftGuess.Outcomes(candidates).FirstOrDefault()?.Name;
        var outcome = await terminal.ChooseAsync("What should be predicted?", "--outcome COLUMN", [.. Names(candidates), Survival], usual);
        if (outcome == Survival || (seemsSurvival && outcome == time!.Name))
            return await AskSurvivalAsync(request, candidates);
        return request with { Outcome = outcome };
    }

    public static bool NamesOutcome(StudyDraftRequest request) =>
        $"{request.Outcome}{request.Time}{request.Event}{request.Censored}" != "";

    /// <summary>Gets the hash of each patient's cell in the column of the event; null if the request names none.</summary>
    public static string? HashEvents(DraftTable table, StudyDraftRequest request)
    {
        var events = CommonColumns.Find(table, (request.Event + request.Censored).Split('=')[0]);
        var ids = CommonColumns.Find(table, request.Patients.FirstOrDefault(""));
        if (events is null || ids is null)
            return null;

        var cells = ids.Cells.Zip(events.Cells, (id, cell) => $"{id}={cell}").Distinct().Order(StringComparer.Ordinal);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', cells))));
    }

    private static List<string> Names(IEnumerable<DraftColumn> some) => [.. some.Select(column => column.Name)];

    private bool Has(string name) => columns.Exists(column => column.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Adds the earlier answers that the options leave open. Those about another outcome do not apply.</summary>
    private StudyDraftRequest Recall(StudyDraftRequest request)
    {
        if (earlier.Answers is not { } answers)
            return request;
        if (request.Patients.Count == 0 && answers.Patients.All(Has))
            request = request with { Patients = answers.Patients };

        if (earlier.Owners is { } owners && request.Patients.SequenceEqual(answers.Patients))
            request = request with { Owners = KeepPresent(owners, answers.Patients[0]).SetItems(request.Owners ?? owners.Clear()) };

        var isSameOutcome = !NamesOutcome(request) || (request.Outcome == answers.Outcome && request.Time == answers.Time);
        if (!isSameOutcome)
            return earlier.Number > 0 ? InheritPredictors(request) : request;

        var confirmed = earlier.Confirmed.Where(name => DataChecks.All.Contains(name) || Has(name));
        if (request.Patients.SequenceEqual(answers.Patients) && !IsOtherTable(request))
            request = request with { Confirmed = [.. confirmed.Union(request.Confirmed)] };
        if (!NamesOutcome(request))
            request = request with { Outcome = answers.Outcome, Time = answers.Time };
        if (request.FurtherTimes.Count == 0 && answers.FurtherTimes.All(Has))
            request = request with { FurtherTimes = answers.FurtherTimes };
        if (request.Event + request.Censored == "")
            request = request with { Event = answers.Event, Censored = answers.Censored };
        if (request is { Positive.Count: 0, IsOutcomeNumber: false })
            request = request with { Positive = answers.Positive, IsOutcomeNumber = answers.IsOutcomeNumber };
        if (request.Predictors is null && earlier.ArePredictorsChosen)
            request = request with { Predictors = earlier.Predictors };
        return request;
    }

    /// <summary>Gets whether the earlier answers are about another table. One that is gone was moved or corrected.</summary>
    private bool IsOtherTable(StudyDraftRequest request)
    {
        if (earlier.Answers?.Tables is not [var before, ..] || before == request.Tables[0] || !File.Exists(before))
            return false;
        return !File.ReadAllBytes(before).AsSpan().SequenceEqual(File.ReadAllBytes(request.Tables[0]));
    }

    /// <summary>Whoever corrects reversed codes in her table must not get them reversed again.</summary>
    private bool HaveEventsChanged(StudyDraftRequest request) =>
        earlier.EventsSha256 is { } before && before != HashEvents(sheets.Table, request);

    /// <summary>What the numbers of one table meant says nothing about another. Words keep their meaning.</summary>
    private async Task<StudyDraftRequest> AskForEventAgainAsync(StudyDraftRequest request)
    {
        var parts = (request.Event + request.Censored).Split('=', 2);
        var wasAboutNumbers = request.Censored.Length > 0 || (parts is [_, var values] && !values.Any(char.IsLetter));
        if (!wasAboutNumbers || CommonColumns.Find(sheets.Table, parts[0]) is not { } column)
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

    /// <summary>Gives a further study the project's predictors, so that the first outcome does not become one.</summary>
    private StudyDraftRequest InheritPredictors(StudyDraftRequest request)
    {
        string[] outcome = [request.Outcome, request.Time, (request.Event + request.Censored).Split('=')[0], .. request.FurtherTimes];
        var usable = earlier.Predictors.Where(Has).Except(outcome, StringComparer.OrdinalIgnoreCase);
        return request with { Predictors = request.Predictors ?? [.. usable] };
    }

    /// <summary>Drops the owners who are no longer in the table.</summary>
    private ImmutableSortedDictionary<string, string> KeepPresent(ImmutableSortedDictionary<string, string> owners, string idColumn)
    {
        var ids = CommonColumns.Find(sheets.Table, idColumn)?.Cells ?? [];
        var gone = owners.Where(owner => owner.Value != SlidePatients.Nobody && !ids.Contains(owner.Value));
        return owners.RemoveRange(gone.Select(owner => owner.Key));
    }

    /// <summary>Only a new pilot guesses, so that a finished one keeps its patients.</summary>
    private HeldOutRows? FindHeldOut(string[]? external)
    {
        if (external is [None])
            return null;
        if (external is not null)
            return HeldOutRows.Parse(external, columns);
        if (earlier.Answers is not null)
            return earlier.HeldOut is { } known && Has(known.Column) ? known : null;

        var guessed = HeldOutRows.Guess(columns);
        if (guessed is not null)
            terminal.Say($"Column '{guessed.Column}' marks external patients, so they only test. To train on them: --external {None}");
        return guessed;
    }

    /// <returns>The column that names several hospitals; empty for none.</returns>
    private string FindHospitals(string named, HeldOutRows? heldOut)
    {
        if (named.Length > 0)
            return named == None ? "" : named;

        var found = columns.Find(column => ColumnName.IsOfHospital(column.Name));
        var external = found?.Name == heldOut?.Column ? heldOut?.Values.Length ?? 0 : 0;
        if (found is null || DraftGuess.Spellings(found).Count - external < 2 || !DraftGuess.HasFewPatients(found))
            return "";

        terminal.Say($"Column '{found.Name}' names several hospitals, so they are simulated as a consortium. To pool them: --site {None}");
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
        if (time is null || request.FurtherTimes.Count > 0 || earlier.Answers?.Time == request.Time || !LastContact.IsNeeded(time))
            return request;

        var others = candidates.FindAll(column => column != time && column.Name != request.Start);
        var question = $"Many patients have no {time.Name}. Which column has the time or date of their last contact?";
        var usual = LastContact.Find(time, others)?.Name;
        var answer = await terminal.ChooseAsync(question, "--time COLUMN COLUMN", [.. Names(others), None], usual);
        return answer == None ? request : request with { FurtherTimes = [answer] };
    }
}
