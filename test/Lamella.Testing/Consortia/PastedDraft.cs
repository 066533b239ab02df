using System.CommandLine;
using System.Text.RegularExpressions;
using Lamella.Protocols;

namespace Lamella.Testing;

/// <summary>Drafts as a user does whose columns were all known before the outcome: she pastes the candidates.</summary>
internal static class PastedDraft
{
    public static ProtocolDraft Write(IReadOnlyList<DraftTable> tables, DraftOptions options)
    {
        var predictors = options.Predictors ?? ListCandidates(DraftWriter.ListColumns(tables, options));
        return DraftWriter.Write(tables, options with { Predictors = predictors });
    }

    public static AnsweredDraft FromAnswers(QuestionState asked, DraftChoices choices)
    {
        var offers = AnswerDrafter.ListColumns(new Feasibility(asked, choices.Without ?? []));
        return AnswerDrafter.Draft(asked, choices with { Predictors = choices.Predictors ?? ListCandidates(offers) });
    }

    /// <summary>Gets the option that <c>study new</c> prints for some tables.</summary>
    public static string[] AskForCandidates(Command program, IEnumerable<string> options)
    {
        try
        {
            return ReadOption(new DraftedStudy(() => program, file: "", data: "").Run(["study", "new", .. options]).Output);
        }
        catch (LamellaException fault)
        {
            return ReadOption(fault.Remedy);
        }
    }

    /// <summary>Reads the option with the candidates as a shell does; empty if a command has printed none.</summary>
    public static string[] ReadOption(string output)
    {
        var line = Regex.Match(output, "(?m)^ +(--predictors .*?)( --force)?$").Groups[1].Value;
        var words = Regex.Matches(line, @"(?:'[^']*'|\\'|[^ '])+");
        return [.. words.Select(word => Regex.Replace(word.Value, @"'([^']*)'|\\(')", "$1$2"))];
    }

    private static List<string> ListCandidates(IEnumerable<ColumnOffer> offers) =>
        [.. offers.Where(offer => offer.Objection is null).Select(offer => offer.Name)];
}
