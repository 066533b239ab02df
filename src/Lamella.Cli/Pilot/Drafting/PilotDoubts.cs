namespace Lamella.Cli;

/// <summary>Asks a person about those doubts of a pilot's inventory that an answer can settle.</summary>
internal sealed class PilotDoubts(PilotTerminal terminal)
{
    /// <summary>For more files, a column of slides is less work than answers.</summary>
    private const int MaxAskedFiles = 10;

    /// <summary>Asks whose each file is that two patients could own.</summary>
    /// <returns>The request with the answers; null if nothing was asked.</returns>
    public async Task<StudyDraftRequest?> AskForOwnersAsync(StudyDraftRequest request, Inventory inventory)
    {
        var disputed = inventory.Files.Where(file => file.Reason == InventoryReasons.TwoOwners && file.PartOf is null).ToList();
        if (!terminal.CanAsk || disputed.Count is 0 or > MaxAskedFiles)
            return null;

        var owners = request.Owners ?? ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);
        foreach (var file in disputed)
        {
            var answer = await terminal.ChooseAsync($"Whose is {file.Path}?", "--owner FILE=ID", [.. file.Rivals, SlidePatients.Nobody]);
            owners = owners.SetItem(file.Path, answer);
        }

        return request with { Owners = owners };
    }

    /// <summary>Asks about the first stop that an answer can settle.</summary>
    /// <returns>The request with the answer; null if nothing was asked.</returns>
    public async Task<StudyDraftRequest?> AskAsync(StudyDraftRequest request, Inventory inventory) =>
        await AskForIdsAsync(request, inventory) ?? await AskForKindAsync(request, inventory)
        ?? await AskForMeaningAsync(request, inventory);

    /// <summary>Asks which of a patient's kinds of slide the study is about.</summary>
    private async Task<StudyDraftRequest?> AskForKindAsync(StudyDraftRequest request, Inventory inventory)
    {
        const string All = "all";
        var doubt = inventory.Doubts.FirstOrDefault(found => found is { IsStop: true, Criteria.IsEmpty: false });
        if (!terminal.CanAsk || doubt is null)
            return null;

        terminal.Say($"\n{doubt.Words}");
        var chosen = await terminal.ChooseAsync("Which slides is the study about?", "--include COLUMN=VALUE", [.. doubt.Criteria, All]);
        if (chosen == All)
            return request with { Confirmed = [.. request.Confirmed, DataChecks.SlideKinds] };
        return request with { Include = [.. request.Include, chosen] };
    }

    /// <summary>Asks what a column means, if that has stopped the pilot.</summary>
    /// <returns>The request with the answer; null if nothing was asked, or the table has to be corrected.</returns>
    private async Task<StudyDraftRequest?> AskForMeaningAsync(StudyDraftRequest request, Inventory inventory)
    {
        var stop = inventory.Doubts.FirstOrDefault(found => found is { IsStop: true, OfColumn: not null });
        if (!terminal.CanAsk || stop?.OfColumn is not { } doubt || request.Confirmed.Contains(doubt.Variable))
            return null;

        foreach (var line in inventory.Outcome!.ListLines())
            terminal.Say(line);
        terminal.Say(stop.Words);
        var correction = doubt.Event is null && doubt.Times.IsEmpty ? "no, stop" : "no, correct it";
        var option = $"--confirm {ShellWord.Quote(doubt.Variable)}";
        if (await terminal.ChooseAsync(doubt.Question, option, [correction, "yes"], correction) != correction)
            return request with { Confirmed = [.. request.Confirmed, doubt.Variable] };
        if (doubt.Event is { } events)
            return request with { Event = events, Censored = "" };
        return doubt.Times.IsEmpty ? null : request with { Time = doubt.Times[0], FurtherTimes = doubt.Times[1..] };
    }

    /// <summary>Asks which of two columns names the people.</summary>
    /// <returns>The request with the answer; null if nothing was asked.</returns>
    private async Task<StudyDraftRequest?> AskForIdsAsync(StudyDraftRequest request, Inventory inventory)
    {
        var doubt = inventory.Doubts.FirstOrDefault(found => found is { IsStop: true, PatientColumn: not null });
        if (!terminal.CanAsk || doubt?.PatientColumn is not { } other)
            return null;

        terminal.Say($"\n{doubt.Words}\n{doubt.ByOption}");
        var chosen = await terminal.ChooseAsync("Which column names the people?", "--id COLUMN", [other, request.Patients[0]], other);
        if (chosen == other)
            return request with { Patients = [other] };
        return request with { Confirmed = [.. request.Confirmed, DataChecks.PatientIds] };
    }
}
