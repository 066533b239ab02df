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
    private StudyDraftRequest? written = folder.Read().Request;

    /// <summary>Gets whether the protocol or a map differs from the draft.</summary>
    public bool IsEdited => files.Read()?.HasEdits() is true;

    /// <summary>Gets the lines of the last draft that list the columns which could predict.</summary>
    public ImmutableArray<string> CandidateNotes { get; private set; } = [];

    /// <returns>The request with the answers that were needed.</returns>
    /// <exception cref="LamellaException">The table is invalid.</exception>
    public async Task<StudyDraftRequest> DraftAsync(StudyDraftRequest request)
    {
        var draft = StudyDrafter.Draft(request, SayOnce).Draft;
        if (!draft.OpenCodes.IsEmpty)
        {
            var positive = await terminal.ChooseAsync("Which outcome is positive?", "--positive CODE", draft.OpenCodes);
            request = request with { Positive = [positive] };
            draft = StudyDrafter.Draft(request, SayOnce).Draft;
        }

        Write(request, draft);
        written = request;
        CandidateNotes = draft.CandidateNotes;
        if (IsEdited)
            SayOnce($"{folder.Protocol} and its map have your edits. To draft them without these, add: --force");
        else
            SayNotes(draft);
        return request;
    }

    private void Write(StudyDraftRequest request, ProtocolDraft draft)
    {
        var texts = DraftTexts.Of(draft);
        var places = DataPlaces.Of(request);
        if (request.Force || files.Read()?.PointAt(places) is not { } state)
        {
            files.Write(new DraftState(texts, texts));
            return;
        }

        var change = new RequestChange(written ?? request, request);
        var earlier = change.IsNone ? texts : TryDraft(change.Earlier);
        state = state with { Drafted = state.Drafted ?? earlier ?? texts };
        files.Write(state);

        var replaced = change.ListReplaced(hasResults: folder.ListRun().Count > 0);
        var carried = state.CarryTo(texts, replaced).PointAt(places);
        var isSameDraft = earlier is not null && !new DraftState(earlier, texts).HasEdits();
        if (!isSameDraft || !DescribesResults(carried.Current, request))
            files.Write(carried);
    }

    /// <returns>Null if the choices do not fit the table as it is now.</returns>
    private static DraftTexts? TryDraft(StudyDraftRequest request)
    {
        try
        {
            return DraftTexts.Of(StudyDrafter.Draft(request, onNote: _ => { }).Draft);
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
