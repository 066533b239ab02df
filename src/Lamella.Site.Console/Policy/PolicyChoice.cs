using Microsoft.Extensions.Primitives;

namespace Lamella.Site.Console;

/// <summary>A key of the policy that has a field in the form.</summary>
/// <param name="Key">Its path in the file, and the name of its field.</param>
/// <param name="Show">Gets what the field sends if nobody changes it.</param>
/// <param name="ToJson">Turns what the field has sent into the key's value.</param>
internal sealed record PolicyChoice(string Key, string Label, Func<SitePolicy, StringValues> Show, Func<StringValues, string> ToJson)
{
    /// <summary>The value that means the same as a missing key.</summary>
    private const string NotGiven = "null";

    public static PolicyChoice Approvers { get; } = new("approval.names", "People who may approve",
        policy => string.Join('\n', policy.Approvers),
        sent => WriteList($"{sent}".Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)));

    public static PolicyChoice TwoPeople { get; } =
        Box("approval.persons", "Two data stewards must approve", policy => policy.RequiredApprovers == 2, ticked: "2", clear: "1");

    public static PolicyChoice Metrics { get; } = new("metrics", "Figures that may leave",
        policy => policy.Metrics.ToArray(), sent => WriteList(PolicySchema.Metrics.Intersect(sent.OfType<string>())));

    public static PolicyChoice MinCell { get; } = Number("smallestCell", "Fewest patients behind a figure", policy => policy.MinCellSize);

    public static PolicyChoice MinSites { get; } = Number("updates.minimumSites", "Fewest hospitals in a sum", policy => policy.MinSites);

    public static PolicyChoice ConfirmedSites { get; } = Box("updates.confirmedSites", "Count only hospitals that a roll call confirmed",
        policy => policy.CountsConfirmedSites, ticked: "true", clear: "false");

    public static PolicyChoice Epsilon { get; } = Number("privacy.epsilon", "Highest epsilon of a study", policy => policy.MaxEpsilon);

    public static PolicyChoice Budget { get; } = new(PrivacyChoices.BudgetKey, "Privacy budget of a patient",
        policy => $"{policy.Budget}", sent => string.IsNullOrWhiteSpace(sent) ? YamlText.Quote("") : WriteNumber(sent));

    public static PolicyChoice Agreement { get; } = new(PrivacyChoices.AgreementKey, "Title and date of the consortium's agreement",
        policy => policy.Agreement ?? "", sent => string.IsNullOrWhiteSpace(sent) ? NotGiven : YamlText.Quote($"{sent}".Trim()));

    public static PolicyChoice Retention { get; } =
        Number("retention", "Days until an ended study is deleted", policy => policy.RetentionDays);

    public static PolicyChoice Hours { get; } = new("hours", "Hours in which work may start",
        policy => policy.WorkFrom is null ? "" : $"{policy.WorkFrom:HH:mm}-{policy.WorkUntil:HH:mm}", WriteHours);

    /// <summary>Gets the choices of the administrator's form. Budget and agreement have forms that a steward can send too.</summary>
    public static IReadOnlyList<PolicyChoice> All { get; } =
        [Approvers, TwoPeople, Metrics, MinCell, MinSites, ConfirmedSites, Epsilon, Retention, Hours];

    /// <summary>Gets the key's value in a policy, written as <see cref="ToJson"/> writes it.</summary>
    public string ValueIn(SitePolicy policy) => ToJson(Show(policy));

    private static PolicyChoice Box(string key, string label, Func<SitePolicy, bool> isTicked, string ticked, string clear)
    {
        // A browser sends nothing for a box that is not ticked.
        StringValues Read(SitePolicy policy) => isTicked(policy) ? "yes" : "";
        string Write(StringValues sent) => StringValues.IsNullOrEmpty(sent) ? clear : ticked;
        return new PolicyChoice(key, label, Read, Write);
    }

    private static PolicyChoice Number(string key, string label, Func<SitePolicy, double?> read) =>
        new(key, label, policy => $"{read(policy)}", WriteNumber);

    private static string WriteList(IEnumerable<string> texts) => $"[{string.Join(", ", texts.Select(YamlText.Quote))}]";

    /// <summary>Anything but a number is written as a text, which the policy's schema then refuses.</summary>
    private static string WriteNumber(StringValues sent)
    {
        if (string.IsNullOrWhiteSpace(sent))
            return NotGiven;
        var typed = new DocumentNode { Kind = NodeKind.Scalar, Line = 0, Raw = $"{sent}" };
        return typed.Number is { } number ? $"{number}" : YamlText.Quote(typed.Raw);
    }

    private static string WriteHours(StringValues sent)
    {
        if (string.IsNullOrWhiteSpace(sent))
            return NotGiven;
        var times = $"{sent}".Split(['-', '–'], 2, StringSplitOptions.TrimEntries);
        return $"{{\"from\": {YamlText.Quote(times[0])}, \"until\": {YamlText.Quote(times.ElementAtOrDefault(1) ?? "")}}}";
    }
}
