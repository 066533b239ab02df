namespace Lamella.Site.Console;

/// <summary>Writes the choices of the form into the policy's text. A choice that is unchanged leaves the text as it is.</summary>
internal static class PolicyForm
{
    /// <exception cref="LamellaException">The policy or a field is invalid.</exception>
    public static string Apply(string text, IFormCollection sent, IEnumerable<PolicyChoice> choices)
    {
        var policy = PolicyReader.ParseOrThrow(text, SiteFolder.PolicyName);
        foreach (var choice in choices)
        {
            var value = choice.ToJson(sent[choice.Key]);
            if (value != choice.ValueIn(policy))
                text = Change(text, choice, value);
        }

        return text;
    }

    private static string Change(string text, PolicyChoice choice, string value)
    {
        var faults = new FaultList();
        var changed = DocumentEditor.Set(text, choice.Key, value);
        if (changed is null || DocumentReader.Read(changed, SiteFolder.PolicyName, faults) is not { } root || faults.Count > 0)
            throw new LamellaException(ErrorCodes.PolicyInvalid, $"The form cannot change “{choice.Label}” in this policy's file.",
                $"Nothing was saved. Change '{choice.Key}' under “The whole policy as text”.").InField(choice.Key);
        PolicySchema.Root.Check(root, "", faults);
        if (faults.Sorted() is [var fault, ..])
            throw new LamellaException(ErrorCodes.PolicyInvalid, $"“{choice.Label}” is invalid. Nothing was saved.", fault.Allowed)
                .InField(choice.Key);
        return changed;
    }
}
