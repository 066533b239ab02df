namespace Lamella.Coordinator;

/// <summary>An e-mail to one address.</summary>
/// <param name="Occasion">Names what it is about, in the same way after every restart.</param>
internal sealed record Letter(string Occasion, string To, LetterText Text)
{
    /// <summary>Gets whether a reminder follows, if the occasion lasts.</summary>
    public bool HasReminder { get; init; }

    /// <summary>Gets the name under which it is recorded as sent.</summary>
    public string Key => ProtocolEncoding.HashText($"{Occasion}\n{To.ToLowerInvariant()}");

    public static Letter Of(StudyWait wait, string to, string federation) =>
        new($"{wait.Study} {wait.Site} {wait.Kind} {wait.Since.ToUnixTimeMilliseconds()}", to, LetterText.Of(wait, federation));

    public Letter ToReminder() => new($"{Occasion} reminder", To, Text with { Subject = $"Reminder: {Text.Subject}" });
}

/// <summary>The plain text of an e-mail. It has no link, so that nobody learns to sign in from a message.</summary>
internal sealed record LetterText(string Subject, string Body)
{
    public static LetterText Of(StudyWait wait, string federation)
    {
        var headline = wait.Kind switch
        {
            WaitKind.Answer => $"A question waits for {wait.Site}",
            WaitKind.Change => $"{wait.Site} asks for a change",
            WaitKind.Silence or WaitKind.Failure => $"A study has stalled at {wait.Site}",
            WaitKind.TissueReview => $"A tissue review waits for {wait.Site}",
            WaitKind.TissueSignature => $"Tissue counts wait for a signature at {wait.Site}",
            _ => $"A study waits for {wait.Site}",
        };
        var advice = wait.AdviseWithCommand(program: "lamella");
        return Of(headline, wait.Title, $"{wait.Describe()}\n{advice}", federation);
    }

    /// <param name="title">What a researcher has typed. It becomes one line, so it can forge neither a header nor a paragraph.</param>
    public static LetterText Of(string headline, string title, string text, string federation)
    {
        var line = PrintableText.Of(title);
        return new LetterText($"{headline}: {line}", $"\u201C{line}\u201D\n\n{text}\n\nLamella, for {PrintableText.Of(federation)}\n");
    }
}
