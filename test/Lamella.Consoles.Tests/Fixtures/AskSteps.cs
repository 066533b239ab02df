using System.Text.RegularExpressions;

namespace Lamella.Consoles.Tests;

/// <summary>Fills in the steps of "Ask" without a browser.</summary>
internal static class AskSteps
{
    /// <summary>Sends each step with the given fields, and then the check as the page has it.</summary>
    /// <returns>The page that refuses a step, or that follows the last.</returns>
    public static async Task<string> AskAsync(this ConsoleVisitor researcher, string start, Dictionary<string, string> fields)
    {
        (string, string)[] entered = [.. fields.Select(field => (field.Key, field.Value)), ("purpose", "a test")];
        var address = start;
        for (var step = AskStep.Study; step < AskStep.Check; step++)
        {
            var (status, page) = await researcher.SendAsync(address, AskForms.Route, entered);
            if (status != 200)
                return page;
            address = AskForms.AddressOf(Guid.Parse(Regex.Match(page, "name=\"form\" value=\"(.+?)\"").Groups[1].Value), step + 1);
        }

        return (await researcher.SendAsync(address, "/ask", ("sites", "north"))).Page;
    }
}
