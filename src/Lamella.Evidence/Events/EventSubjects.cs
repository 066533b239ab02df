namespace Lamella.Evidence;

/// <summary>
/// The run, study and sites that an entry concerns. It is read from the body's fields, so it also covers events of newer versions.
/// </summary>
internal sealed record EventSubjects(string? Run, string? Study, IReadOnlyList<string> Sites)
{
    private static readonly EventSubjects Nothing = new(null, null, []);

    /// <summary>Reads the subjects of a body; a body that is not an object has none.</summary>
    public static EventSubjects Of(JsonElement? body)
    {
        if (body is not { ValueKind: JsonValueKind.Object } e)
            return Nothing;
        var run = Word(e, "run");
        var sites = new List<string>();
        if (Word(e, "site") is { } site)
            sites.Add(site);
        foreach (var name in (string[])["invited", "excluded", "contributions", "sites"])
        {
            if (!e.TryGetProperty(name, out var list) || list.ValueKind != JsonValueKind.Array)
                continue;
            foreach (var item in list.EnumerateArray())
            {
                if ((item.ValueKind == JsonValueKind.String ? item.GetString() : Word(item, "site")) is { } named)
                    sites.Add(named);
            }
        }

        // A run's id begins with the hash of its study's protocol.
        return new EventSubjects(run, Word(e, "study") ?? run?.Split('/')[0], sites);
    }

    private static string? Word(JsonElement e, string name) =>
        e.ValueKind == JsonValueKind.Object && e.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String
            ? value.GetString() : null;
}
