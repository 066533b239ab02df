using System.Collections.Concurrent;

namespace Lamella.Coordinator.Console;

/// <summary>Finds what the form for a question starts from, and remembers the pilot that each researcher has chosen last.</summary>
internal sealed class QuestionStarts
{
    /// <summary>The start of a pilot's name. No study has a colon in its own.</summary>
    private const string PilotPrefix = "pilot:";

    private readonly ConcurrentDictionary<string, StudyQuestion> pilots = [];

    /// <summary>Gets a pilot's question, an earlier question, or that of a study.</summary>
    /// <exception cref="LamellaException">None has this name.</exception>
    public static async Task<StudyQuestion> FindAsync(HttpContext call, string name)
    {
        if (!IsPilot(name))
            return await call.GetClient().CopyQuestionAsync(name, CancellationToken.None);

        var chosen = call.RequestServices.GetRequiredService<QuestionStarts>().pilots.GetValueOrDefault(call.GetAccount());
        if (chosen is null || NameOf(chosen) != name)
            throw new LamellaException(ErrorCodes.UsageWrong, "This form has expired.", "Open 'Ask', and choose the pilot's file again.");
        return chosen;
    }

    public static bool IsPilot(string name) => name.StartsWith(PilotPrefix, StringComparison.Ordinal);

    /// <exception cref="LamellaException">The form has no pilot's question.</exception>
    public static async Task<Done> ChoosePilotAsync(Act act)
    {
        var question = PilotQuestion.Read(act["pilot"]);
        var federation = await act.Client.GetFederationAsync(CancellationToken.None);
        question = question with { Sites = [.. federation.Sites.Select(site => new SiteSpec(new SiteId(site.Site), SiteRole.Train))] };
        act.Call.RequestServices.GetRequiredService<QuestionStarts>().pilots[act.Call.GetAccount()] = question;

        var message = "The form has the pilot's outcome, variables and encoder.";
        if (question.Analyses is not null)
            message += " The question also gets its analyses, without the values that come from your table.";

        var undeclared = PilotQuestion.ListUndeclared(question).ConvertAll(variable => variable.Name);
        if (undeclared.Count > 0)
            message += $" Your table's values stay with you, so complete these from general knowledge: {string.Join(", ", undeclared)}.";

        var shared = await act.Client.ListEncodersAsync(CancellationToken.None);
        if (question.Extraction is { IsBuiltIn: false } own && !shared.Exists(other => other.EncoderSha256 == own.EncoderSha256))
            message += $" Make {own.Encoder} available before you send the question, so that the other hospitals get it.";
        return new Done($"/ask?{SlidesChoice.CopyField}={NameOf(question)}", message);
    }

    private static string NameOf(StudyQuestion pilot) => PilotPrefix + Readable.Hash(ProtocolEncoding.HashText(pilot.Encode()));
}
