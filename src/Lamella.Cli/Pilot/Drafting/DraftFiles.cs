namespace Lamella.Cli;

/// <summary>Keeps a study's protocol and maps, which a person may edit, together with the draft from which they come.</summary>
internal sealed class DraftFiles(PilotFolder study)
{
    private const string MapEnding = ".map.yaml";

    private readonly string journal = study.PathOf(".drafted.json");

    /// <returns>Null before the first draft.</returns>
    public DraftState? Read()
    {
        var saved = JsonFile.Read<Saved>(journal, JsonSerializerOptions.Web, "Delete the file.");
        if (saved?.Unwritten is { } unwritten)
            return new DraftState(saved.Drafted, unwritten);
        if (!File.Exists(study.Protocol))
            return null;

        var maps = ListMaps().ToImmutableSortedDictionary(file => Path.GetFileName(file)[..^MapEnding.Length], MapReader.TextOf);
        return new DraftState(saved?.Drafted, new DraftTexts(SourceFile.ReadText(study.Protocol, "protocol"), maps));
    }

    /// <summary>Replaces all files as one, so that those which an interruption leaves half replaced do not count as edited.</summary>
    public void Write(DraftState state)
    {
        var saved = JsonFile.Read<Saved>(journal, JsonSerializerOptions.Web, "Delete the file.");
        if (saved is { Unwritten: null } && JsonSerializer.Serialize(Read()) == JsonSerializer.Serialize(state))
            return;

        JsonFile.Replace(journal, new Saved(state.Drafted, Unwritten: state.Current), JsonSerializerOptions.Web);
        var maps = state.Current.Maps.ToDictionary(map => Path.Combine(study.Maps, map.Key + MapEnding), map => map.Value);
        foreach (var other in ListMaps().Except(maps.Keys))
            File.Delete(other);
        foreach (var (file, text) in maps.Append(new(study.Protocol, state.Current.Protocol)))
            DurableFile.ReplaceText(file, text);
        JsonFile.Replace(journal, new Saved(state.Drafted, Unwritten: null), JsonSerializerOptions.Web);
    }

    private string[] ListMaps() => Directory.Exists(study.Maps) ? Directory.GetFiles(study.Maps, $"*{MapEnding}") : [];

    private sealed record Saved(DraftTexts? Drafted, DraftTexts? Unwritten);
}

/// <param name="Maps">The maps by their hospitals' ids.</param>
internal sealed record DraftTexts(string Protocol, ImmutableSortedDictionary<string, string> Maps)
{
    public static DraftTexts Of(ProtocolDraft draft) => new(draft.Protocol, draft.Maps);

    public DraftTexts PointAt(DataPlaces places) =>
        this with { Maps = Maps.ToImmutableSortedDictionary(map => map.Key, map => places.Point(map.Value)) };
}

/// <param name="Drafted">The files as they were drafted; null for those that were edited under an earlier release.</param>
/// <param name="Current">The files as they are.</param>
internal sealed record DraftState(DraftTexts? Drafted, DraftTexts Current)
{
    public DraftState PointAt(DataPlaces places) => new(Drafted?.PointAt(places), Current.PointAt(places));

    public bool HasEdits() => Drafted is null || new DraftEdits(Drafted.Protocol, Current.Protocol).HasChanges
        || Current.Maps.Any(map => new DraftEdits(Drafted.Maps.GetValueOrDefault(map.Key, ""), map.Value).HasChanges);

    /// <summary>Gets the state after a new draft, which has the same edits.</summary>
    /// <inheritdoc cref="DocumentMerge" path="/param"/>
    /// <exception cref="LamellaException">Edits of a map would be lost.</exception>
    public DraftState CarryTo(DraftTexts draft, IReadOnlyCollection<string> replaced)
    {
        var protocol = new DraftEdits(Drafted!.Protocol, Current.Protocol).ApplyToProtocol(draft.Protocol, replaced);
        var edits = Current.Maps.Where(map => Drafted.Maps.ContainsKey(map.Key))
            .ToDictionary(map => map.Key, map => new DraftEdits(Drafted.Maps[map.Key], map.Value));
        var losesEdits = edits.Any(own => !draft.Maps.ContainsKey(own.Key) && own.Value.HasChanges);
        var maps = Current.Maps.RemoveRange(Drafted.Maps.Keys);
        foreach (var (site, drafted) in draft.Maps.Where(map => !maps.ContainsKey(map.Key)))
        {
            // A new hospital's map gets the edits that all others have.
            List<DraftEdits> sources = edits.TryGetValue(site, out var own) ? [own] : [.. edits.Values];
            var texts = sources.ConvertAll(source => source.ApplyToMap(drafted, protocol, replaced));
            var areAlike = texts.TrueForAll(text => !new DraftEdits(texts[0], text).HasChanges);
            if (!areAlike && losesEdits)
            {
                throw new LamellaException(ErrorCodes.UsageWrong, "The hospitals change, and you have edited their maps in different ways.",
                    "Make the same edits in all maps. To draft protocol and maps without your edits, add: --force");
            }

            maps = maps.SetItem(site, areAlike ? texts.FirstOrDefault(drafted) : drafted);
        }

        return new DraftState(draft, new DraftTexts(protocol, maps));
    }
}
