using System.Text.RegularExpressions;

namespace Lamella.Cli;

/// <summary>
/// Writes a study's protocol and maps, with a person's edits. Files that still describe its results stay, so that neither an unused column
/// nor the drafts of a newer release make another study. It says each note once.
/// </summary>
internal sealed class PilotDrafter(PilotFolder folder, PilotTerminal terminal)
{
    private readonly HashSet<string> said = [];
    private readonly DraftFiles files = new(folder);

    /// <summary>The request from which the files come; null before the first.</summary>
    private StudyChoices? written = StudyChoices.Of(folder.Read());

    /// <summary>Gets whether the protocol or a map differs from the draft.</summary>
    public bool IsEdited => files.Read()?.HasEdits() is true;

    /// <returns>The choices with the answers that were needed, and with their predictors.</returns>
    /// <exception cref="LamellaException">The table is invalid.</exception>
    public async Task<StudyChoices> DraftAsync(StudyChoices choices)
    {
        var draft = Draft(choices, SayOnce);
        if (!draft.OpenCodes.IsEmpty)
        {
            var positive = await terminal.ChooseAsync("Which outcome is positive?", "--positive CODE", draft.OpenCodes);
            choices = choices with { Request = choices.Request with { Positive = [positive] } };
            draft = Draft(choices, SayOnce);
        }

        Write(choices, draft);
        written = choices;
        if (IsEdited)
            SayOnce($"{folder.Protocol} and its map have your edits. To draft them without these, add: --force");
        else
            SayNotes(draft);
        return choices with { DraftedPredictors = ListPredictors(draft) };
    }

    private static ImmutableArray<string> ListPredictors(ProtocolDraft draft) =>
        (draft.Checked ?? ProtocolReader.ParseOrThrow(draft.Protocol, "the draft")).Inputs.Clinical;

    /// <summary>A column that the table did not have when the predictors were guessed does not become one.</summary>
    private static ProtocolDraft Draft(StudyChoices choices, Action<string> onNote)
    {
        var draft = StudyDrafter.Draft(choices.Request, onNote).Draft;
        var excludesRival = choices is { Rival: not null, Request.Predictors: null };
        if ((choices.Candidates is null && !excludesRival) || !draft.OpenCodes.IsEmpty)
            return draft;

        var guessed = ListPredictors(draft);
        var candidates = choices.Candidates ?? guessed.Except([choices.Rival!], StringComparer.OrdinalIgnoreCase);
        var known = guessed.Intersect(candidates, StringComparer.OrdinalIgnoreCase).ToList();
        return known.Count == guessed.Length ? draft : StudyDrafter.Draft(choices.Request with { Predictors = known }, onNote).Draft;
    }

    private void Write(StudyChoices choices, ProtocolDraft draft)
    {
        var texts = DraftTexts.Of(draft);
        var places = DataPlaces.Of(choices.Request);
        if (choices.Request.Force || files.Read()?.PointAt(places) is not { } state)
        {
            files.Write(new DraftState(texts, texts));
            return;
        }

        var before = written?.WithFilesOf(choices.Request) ?? choices;
        var earlier = before.IsSameAs(choices) ? texts : TryDraft(before);
        state = state with { Drafted = state.Drafted ?? earlier ?? texts };
        files.Write(state);

        var replaced = choices.ListReplaced(written ?? choices, hasResults: folder.ListRun().Count > 0);
        var carried = state.CarryTo(texts, replaced).PointAt(places);
        var isSameDraft = earlier is not null && !new DraftState(earlier, texts).HasEdits();
        if (!isSameDraft || !DescribesResults(carried.Current, choices.Request))
            files.Write(carried);
    }

    /// <returns>Null if the choices do not fit the table as it is now.</returns>
    private static DraftTexts? TryDraft(StudyChoices choices)
    {
        try
        {
            return DraftTexts.Of(Draft(choices, onNote: _ => { }));
        }
        catch (LamellaException)
        {
            return null;
        }
    }

    /// <summary>Gets whether the files as they are give the study's results, and hide no patient whom a new draft would take.</summary>
    private bool DescribesResults(DraftTexts draft, StudyDraftRequest request)
    {
        try
        {
            var data = DataPlaces.Of(request).Folder;
            var study = Study.Load(folder.Protocol, data);
            if (!StudyContent.IsIn(folder.Results, study))
                return false;

            // Whether new slides give patients shows only after their extraction.
            if (request.Planned is not null)
                return true;

            var known = SimulatedRosters.ListPatients(folder.Results).Select(patient => patient.Id);
            return !DraftInventory.ListPatients(draft.Protocol, draft.Maps, data).Except(known).Any();
        }
        catch (LamellaException)
        {
            // The table has codes or columns that these files cannot read.
            return false;
        }
    }

    private void SayNotes(ProtocolDraft draft)
    {
        // A heading and its indented lines are one note.
        var text = string.Join('\n', draft.ColumnNotes.Concat(draft.Doubts).Concat(draft.Maps.Count > 1 ? draft.SiteNotes : []));
        foreach (var note in Regex.Split(text, @"\n(?! )"))
            SayOnce(note);
    }

    private void SayOnce(string note)
    {
        if (said.Add(note))
            terminal.Say(note);
    }
}
