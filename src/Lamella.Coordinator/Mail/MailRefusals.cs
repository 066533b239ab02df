namespace Lamella.Coordinator;

/// <summary>
/// Remembers what the mail server has refused for good, also over a restart. Asking again would not help, and wrong passwords can lock an
/// account. All of it is forgotten when the settings or the password are saved again.
/// </summary>
internal sealed class MailRefusals(CoordinatorFolder folder)
{
    private RefusalFile known = new(Edition: "");

    /// <summary>Gets why the server refuses the connection or the login; null if it does not.</summary>
    public string? OfServer => known.Server;

    /// <summary>Keeps the refusals that belong to these settings.</summary>
    /// <returns>Whether they differ from those of the last call.</returns>
    /// <exception cref="LamellaException">The record is damaged.</exception>
    public bool Use(MailSettings settings)
    {
        var edition = NameEdition(settings);
        if (known.Edition == edition)
            return false;

        var stored = JsonFile.Read<RefusalFile>(folder.RefusedMail, LocalJson.Options);
        known = stored?.Edition == edition ? stored : new RefusalFile(edition);
        return true;
    }

    /// <returns>Why the server refuses a letter; null if it has not.</returns>
    public string? Find(Letter letter) => known.Letters.GetValueOrDefault(letter.Key);

    public void AddServer(string reason) => Save(known with { Server = reason });

    public void Add(Letter letter, string reason) => Save(known with { Letters = known.Letters.SetItem(letter.Key, reason) });

    /// <summary>The times of the files stand for their contents, so that no hash of the password is stored.</summary>
    private string NameEdition(MailSettings settings)
    {
        string?[] files = [folder.MailSettings, settings.PasswordFile];
        var times = files.OfType<string>().Select(file => File.GetLastWriteTimeUtc(file).Ticks);
        return ProtocolEncoding.HashText($"{JsonSerializer.Serialize(settings, LocalJson.Options)} {string.Join(' ', times)}");
    }

    /// <summary>Records first in memory, so that a full disk does not repeat an attempt.</summary>
    private void Save(RefusalFile changed)
    {
        known = changed;
        JsonFile.Replace(folder.RefusedMail, known, LocalJson.Options);
    }

    private sealed record RefusalFile(string Edition)
    {
        public string? Server { get; init; }

        public ImmutableDictionary<string, string> Letters { get; init; } = [];
    }
}
