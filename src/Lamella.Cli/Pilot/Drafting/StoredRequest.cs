namespace Lamella.Cli;

/// <summary>Starts a run from the request that its study has stored. An option replaces its own part, and no other.</summary>
internal sealed class StoredRequest(StudyEntry entry, PilotTerminal terminal)
{
    private const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;

    /// <summary>These checks are about who takes part, whatever the outcome.</summary>
    private static readonly string[] ChecksOfPatients = [DataChecks.PatientIds, DataChecks.SlideKinds];

    private readonly StudyDraftRequest stored = entry.Request ?? TableOptions.None;

    public static bool NamesOutcome(StudyDraftRequest request) =>
        $"{request.Outcome}{request.Time}{request.Event}{request.Censored}" != "";

    /// <summary>Gets the column of a request's event; empty if it names none.</summary>
    public static string EventOf(StudyDraftRequest request, IEnumerable<DraftColumn> columns) =>
        ColumnOption.Parse(request.Event + request.Censored, columns).Column;

    /// <summary>Gets the hash of each patient's cell in the column of the event or the outcome; null if the table lacks that.</summary>
    public static string? HashOutcome(DraftTable table, StudyDraftRequest request)
    {
        var outcome = CommonColumns.Find(table, request.Outcome.Length > 0 ? request.Outcome : EventOf(request, table.Columns));
        var ids = CommonColumns.Find(table, request.Patients.FirstOrDefault(""));
        if (outcome is null || ids is null)
            return null;

        var cells = ids.Cells.Zip(outcome.Cells, (id, cell) => $"{id}={cell}").Distinct().Order(StringComparer.Ordinal);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', cells))));
    }

    /// <summary>Adds how the table is read. Its sheet and its line of names hold only for the same kind of file.</summary>
    public StudyDraftRequest AddReading(StudyDraftRequest given)
    {
        var isAlike = stored.Tables is [var before] && Path.GetExtension(before).Equals(Path.GetExtension(given.Tables[0]), AnyCase);
        var joined = given.Join.Count > 0 ? given.Join : stored.Join;
        return given with
        {
            Sheet = given.Sheet.Length == 0 && isAlike ? stored.Sheet : given.Sheet,
            HeaderRow = given.HeaderRow ?? (isAlike ? stored.HeaderRow : null),
            Join = joined is [PilotInterview.None] ? [] : joined,
        };
    }

    /// <summary>Adds all else that the options leave open.</summary>
    /// <param name="source">The folder of the slides or bags, to which the files of owners are relative.</param>
    public StudyDraftRequest Complete(StudyDraftRequest given, PatientSheets sheets, string source)
    {
        var request = given with
        {
            Patients = given.Patients.Count == 0 && stored.Patients.All(sheets.Has) ? stored.Patients : given.Patients,
            SlideColumn = given.SlideColumn ?? (stored.SlideColumn is { } column && sheets.Has(column) ? column : null),
            Encoder = given.Encoder.Length > 0 ? given.Encoder : stored.Encoder,
            Include = AddCriteria(given.Include, sheets),
        };
        if (entry.Request is null)
            return request;

        var isSameOutcome = IsSameOutcome(given, sheets);
        if (request.Patients.SequenceEqual(stored.Patients))
            request = AddAnswers(request, sheets, source, isSameOutcome);
        if (isSameOutcome)
            request = AddOutcome(request, sheets);
        else if (request.Subgroups is null && stored.Subgroups is [_, ..] others)
            terminal.Say($"Another outcome has subgroups. To use them here: --subgroup {string.Join(' ', others.Select(ShellWord.Quote))}");

        return request with
        {
            Predictors = request.Predictors ?? KeepColumns(stored.Predictors, "--predictors"),
            AdjustFor = request.AdjustFor ?? KeepColumns(stored.AdjustFor, "--adjust-for"),
            Subgroups = request.Subgroups ?? (isSameOutcome ? stored.Subgroups : null),
        };

        IReadOnlyList<string>? KeepColumns(IReadOnlyList<string>? chosen, string option)
        {
            if (chosen is null || isSameOutcome)
                return chosen;

            // The outcome of a further study may have been a predictor.
            string[] outcome = [request.Outcome, request.Time, EventOf(request, sheets.Columns), .. request.FurtherTimes];
            var kept = chosen.Except(outcome, StringComparer.OrdinalIgnoreCase).Where(sheets.Has).ToList();
            if (kept.Count > 0)
                terminal.Say($"As you chose for another outcome: {option} {string.Join(' ', kept.Select(ShellWord.Quote))}");
            return kept;
        }
    }

    /// <summary>Gets whether the outcome's cells are not those that the stored answers were about.</summary>
    public bool HasOtherOutcomes(PatientSheets sheets) => entry.OutcomeSha256 is { } before && before != HashOutcome(sheets.Table, stored);

    /// <summary>A criterion replaces that of its own column, so that nobody who was excluded comes back unasked.</summary>
    private List<string> AddCriteria(IReadOnlyList<string> given, PatientSheets sheets)
    {
        string ColumnOf(string criterion) => ColumnOption.Parse(criterion, sheets.Columns).Column;

        var named = given.Where(criterion => criterion != PilotInterview.None).ToList();
        if (named.Count < given.Count)
            return named;

        var kept = stored.Include.ExceptBy(named.Select(ColumnOf), ColumnOf, StringComparer.OrdinalIgnoreCase).ToList();
        if (kept.Count > 0)
        {
            var words = string.Join(' ', kept.Select(ShellWord.Quote));
            terminal.Say($"As you chose before: --include {words}. To drop all criteria, add: --include {PilotInterview.None}");
        }

        // Each keeps its place, since the order of the criteria is a part of the protocol.
        var byColumn = named.ToLookup(ColumnOf, StringComparer.OrdinalIgnoreCase);
        var replaced = stored.Include.SelectMany(old => byColumn[ColumnOf(old)].DefaultIfEmpty(old));
        return [.. replaced.Union(named)];
    }

    private bool IsSameOutcome(StudyDraftRequest given, PatientSheets sheets)
    {
        static bool Agrees(string named, string before) => named.Length == 0 || named.Equals(before, AnyCase);

        return Agrees(given.Outcome, stored.Outcome) && Agrees(given.Time, stored.Time)
            && Agrees(EventOf(given, sheets.Columns), EventOf(stored, sheets.Columns));
    }

    /// <summary>Adds what a person has said about files and doubts. What she confirmed of one table does not hold for another.</summary>
    private StudyDraftRequest AddAnswers(StudyDraftRequest request, PatientSheets sheets, string source, bool isSameOutcome)
    {
        if (stored.Owners is { } owners)
        {
            var ids = CommonColumns.Find(sheets.Table, stored.Patients[0])?.Cells.Add(SlidePatients.Nobody) ?? [];
            var gone = owners.Where(owner => !ids.Contains(owner.Value) || !File.Exists(Path.Combine(source, owner.Key)));
            var present = owners.RemoveRange(gone.Select(owner => owner.Key));
            request = request with { Owners = present.SetItems(request.Owners ?? owners.Clear()) };
        }

        var isOtherFile = stored.Tables[0] != request.Tables[0] && File.Exists(stored.Tables[0]);
        if (isOtherFile && HasOtherOutcomes(sheets))
            return request;

        var checks = isSameOutcome ? DataChecks.All : [.. ChecksOfPatients];
        var confirmed = stored.Confirmed.Where(name => checks.Contains(name) || sheets.Has(name));
        return request with { Confirmed = [.. confirmed.Union(request.Confirmed)] };
    }

    private StudyDraftRequest AddOutcome(StudyDraftRequest request, PatientSheets sheets)
    {
        request = request with { Outcome = stored.Outcome, Time = stored.Time };
        if (request.Start.Length == 0)
            request = request with { Start = stored.Start };
        if (request.FurtherTimes.Count == 0 && stored.FurtherTimes.All(sheets.Has))
            request = request with { FurtherTimes = stored.FurtherTimes };

        var namesOnlyColumn = request.Event.Equals(EventOf(stored, sheets.Columns), AnyCase) && stored.Event.Length > 0;
        if (request.Event + request.Censored == "" || (namesOnlyColumn && !HasOtherOutcomes(sheets)))
            request = request with { Event = stored.Event, Censored = stored.Censored };
        if (request is { Positive.Count: 0, IsOutcomeNumber: false })
            request = request with { Positive = stored.Positive, IsOutcomeNumber = stored.IsOutcomeNumber };
        return request;
    }
}
