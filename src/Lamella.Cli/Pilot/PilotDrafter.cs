using System.Text.RegularExpressions;

namespace Lamella.Cli;

/// <summary>Writes a pilot's protocol and maps, unless a person has edited them. It says each note of the draft once.</summary>
internal sealed class PilotDrafter(PilotFolder folder, PilotTerminal terminal)
{
    private readonly HashSet<string> said = [];

    /// <summary>Gets whether the protocol or a map differs from the draft.</summary>
    public bool IsEdited => File.Exists(folder.Protocol) && folder.Read().DraftSha256 is { } drafted && drafted != HashFiles();

    /// <returns>The request with the answers that were needed.</returns>
    /// <exception cref="LamellaException">The table is invalid, or the options would undo an edit.</exception>
    public async Task<StudyDraftRequest> DraftAsync(StudyDraftRequest request)
    {
        var open = StudyDrafter.Draft(request with { Output = "" }, SayOnce).Draft.OpenCodes;
        if (!open.IsEmpty)
            request = request with { Positive = [await terminal.ChooseAsync("Which outcome is positive?", "--positive CODE", open)] };

        if (IsEdited && !request.Force)
            KeepEdits(request);
        else
            Write(request);
        return request;
    }

    private static string Hash(IEnumerable<string> texts) =>
        Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(texts)));

    private static string? EncodeMap(string text) => MapReader.Read(text).Map is { } map ? ProtocolEncoding.EncodeText(map) : null;

    private static string HashOptions(StudyDraftRequest request)
    {
        List<string> options = [JsonSerializer.Serialize(request with { Force = false }), JsonSerializer.Serialize(request.Predictors)];
        if (request.HeldOut is not null)
            options.Add(JsonSerializer.Serialize(request.HeldOut));
        return Hash(options);
    }

    private void Write(StudyDraftRequest request)
    {
        // Another dictionary would make another study, and so cost an earlier pilot its results and its tissue review.
        var omitsUnused = folder.Read().OmitsUnused || request.Force || !File.Exists(folder.Protocol);
        var cleansValues = folder.Read().CleansValues || request.Force || !folder.IsFinished;
        var earlier = omitsUnused ? null : File.ReadAllText(folder.Protocol);
        var earlierQuestion = omitsUnused ? null : ReadQuestion();

        // Files that an interruption leaves half replaced must not count as edited.
        folder.Save(folder.Read() with { DraftSha256 = null, OmitsUnused = omitsUnused, CleansValues = cleansValues });
        var earlierMaps = ListMaps().ToDictionary(file => file, File.ReadAllText);
        ListMaps().ForEach(File.Delete);
        var asBegun = request with { Force = true, KeepsAllColumns = !omitsUnused, KeepsDoubtfulValues = !cleansValues };
        var draft = StudyDrafter.Draft(asBegun, SayOnce).Draft;

        // So would the titles and settings of newer drafts.
        if (earlier is not null && earlierQuestion == ReadQuestion())
            DurableFile.ReplaceText(folder.Protocol, earlier);

        // Results belong to the text of their maps, so a map that says the same stays as it is.
        foreach (var (file, earlierMap) in earlierMaps.Where(map => File.Exists(map.Key)))
        {
            if (EncodeMap(earlierMap) == EncodeMap(File.ReadAllText(file)))
                DurableFile.ReplaceText(file, earlierMap);
        }

        folder.Save(folder.Read() with { DraftSha256 = HashFiles(), OptionsSha256 = HashOptions(request) });

        // A heading and its indented lines are one note.
        var text = string.Join('\n', draft.ColumnNotes.Concat(draft.Doubts).Concat(draft.Maps.Count > 1 ? draft.SiteNotes : []));
        foreach (var note in Regex.Split(text, @"\n(?! )"))
            SayOnce(note);
    }

    /// <summary>Reads what the data and the answers decide in the protocol, without the settings that a draft chooses.</summary>
    private string ReadQuestion()
    {
        var study = ProtocolReader.ReadOrThrow(folder.Protocol);
        return ProtocolEncoding.EncodeText(new { study.Task, study.Inputs, study.Include, study.Dictionary, study.Sites, study.Split });
    }

    private void KeepEdits(StudyDraftRequest request)
    {
        if (folder.Read().OptionsSha256 != HashOptions(request))
        {
            throw new LamellaException(ErrorCodes.OutputNotEmpty,
                $"These options or files would replace your edits of {folder.Protocol} or its map.",
                "To keep the edits, repeat the earlier command, with a corrected table under its earlier name. To draft again without "
                    + "them, add: --force");
        }

        SayOnce($"{folder.Protocol} and its map are used as you have edited them. To draft them again, add: --force");
    }

    private List<string> ListMaps() =>
        Directory.Exists(folder.Maps) ? [.. Directory.GetFiles(folder.Maps, "*.map.yaml").Order(StringComparer.Ordinal)] : [];

    private string HashFiles() => Hash(ListMaps().Prepend(folder.Protocol).Select(File.ReadAllText));

    private void SayOnce(string note)
    {
        if (said.Add(note))
            terminal.Say(note);
    }
}
