namespace Lamella.Coordinator;

/// <summary>Records when each e-mail was sent. One thread writes, and any may read.</summary>
internal sealed class SentLetters(CoordinatorFolder folder)
{
    private volatile ImmutableDictionary<string, DateTimeOffset>? sent;

    public DateTimeOffset? Find(Letter letter) => sent?.TryGetValue(letter.Key, out var time) is true ? time : null;

    /// <summary>Selects the letters that were not sent, and the reminders that are due.</summary>
    /// <exception cref="LamellaException">The record is damaged.</exception>
    public List<Letter> SelectUnsent(List<Letter> due, DateTimeOffset now)
    {
        sent ??= JsonFile.Read<SentFile>(folder.SentMail, LocalJson.Options)?.Letters ?? [];
        var unanswered = due.Where(letter => letter.HasReminder && now - Find(letter) >= StudyWait.Patience);
        var all = due.Concat(unanswered.Select(letter => letter.ToReminder())).ToList();

        // An occasion that has passed long ago does not return.
        var old = sent.Where(entry => now - entry.Value > DueLetters.MaxAge).Select(entry => entry.Key);
        sent = sent.RemoveRange(old.Except(all.Select(letter => letter.Key)));
        return all.FindAll(letter => Find(letter) is null);
    }

    /// <summary>Records a letter, first in memory, so that a full disk does not repeat it.</summary>
    public void Add(Letter letter, DateTimeOffset now)
    {
        sent = sent!.SetItem(letter.Key, now);
        JsonFile.Replace(folder.SentMail, new SentFile(sent), LocalJson.Options);
    }

    private sealed record SentFile(ImmutableDictionary<string, DateTimeOffset> Letters);
}
