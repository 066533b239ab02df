namespace Lamella.Cli;

/// <summary>Offers the two commands that draft an ordered outcome as a number, or as two classes.</summary>
internal static class OrderedOutcomeAdvice
{
    /// <param name="parsed">The command that wrote the draft.</param>
    public static void Write(ProtocolDraft draft, ParseResult parsed, TextWriter output)
    {
        if (draft.CodesAboveCut.IsEmpty)
            return;

        var study = draft.Checked!;
        var outcome = study.Task.OutcomeVariables[0];
        var words = parsed.Tokens.Select(token => token.Value).ToList();
        if (!words.Contains("--outcome"))
            words.AddRange("--outcome", outcome);
        if (!words.Contains("--force"))
            words.Add("--force");
        var command = "./lamella " + string.Join(' ', words.Select(ShellWord.Quote));

        output.WriteLine("The outcome's codes seem to have an order, which separate classes ignore.");

        // A criterion that names codes of the outcome cannot select numbers.
        if ((study.Include ?? []).All(criterion => criterion.Variable != outcome))
        {
            output.WriteLine("To predict them as a number, run:");
            output.WriteLine($"  {command} --as-number");
        }
        output.WriteLine("To tell the higher codes from the lower ones, run this, or choose the cut that matters clinically:");
        output.WriteLine($"  {command} --positive {string.Join(' ', draft.CodesAboveCut.Select(ShellWord.Quote))}");
    }
}
