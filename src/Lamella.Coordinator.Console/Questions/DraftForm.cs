using Microsoft.AspNetCore.WebUtilities;

namespace Lamella.Coordinator.Console;

/// <summary>Reads a researcher's choices for a draft. They are the query of its address, so that a draft can be shared.</summary>
internal static class DraftForm
{
    /// <summary>The hidden field that carries the query through an act.</summary>
    public const string Field = "choices";

    public const string Trains = "Trains", Tests = "Only tests the model", LeftOut = "Left out";

    /// <summary>The start of the name of a hospital's field.</summary>
    public const string Role = "role-";

    /// <summary>The buttons that change the protection, and their values.</summary>
    public const string Protection = "protection", Agreement = "agreement", Guarantee = "guarantee";

    /// <summary>The hidden field with the protection of the draft that is shown.</summary>
    public const string Chosen = "chosen";

    /// <summary>The field of the research question. The route has a value "question" of its own.</summary>
    public const string Question = "research-question";

    /// <summary>Reads one field; null if it is missing.</summary>
    public static string? Find(string query, string name) => QueryHelpers.ParseQuery(query).GetValueOrDefault(name).FirstOrDefault();

    /// <exception cref="LamellaException">The epsilon is no number.</exception>
    public static DraftChoices Read(string query)
    {
        var sent = QueryHelpers.ParseQuery(query);
        List<string> All(string name) => [.. sent.GetValueOrDefault(name).OfType<string>().Where(value => value.Length > 0)];
        List<string> With(string role) =>
            [.. sent.Where(f => f.Key.StartsWith(Role, StringComparison.Ordinal) && f.Value == role).Select(f => f.Key[Role.Length..])];
        if (!sent.ContainsKey("study"))
            return new DraftChoices();

        // The hidden field keeps the protection, unless a button changes it.
        var protection = All(Protection).FirstOrDefault() ?? All(Chosen).FirstOrDefault();
        var choices = new DraftChoices
        {
            Study = All("study").FirstOrDefault()?.Trim(),
            Title = All("title").FirstOrDefault()?.Trim(),
            Question = All(Question).FirstOrDefault()?.Trim(),
            External = With(Tests),
            Without = With(LeftOut),
            Predictors = All("predictor"),
        };
        if (protection != Agreement)
            return choices with { Epsilon = VariableForm.ParseNumber(All("epsilon").FirstOrDefault(""), "epsilon") };
        return choices with
        {
            Agreement = true,
            Epsilon = All("private-tests").Count > 0 && choices.External is [_, ..] ? PrivacySpec.UsualEpsilon : null,
            AdjustFor = sent.ContainsKey("adjust") ? All("adjust") : null,
            Head = All("head").FirstOrDefault(),
        };
    }
}
