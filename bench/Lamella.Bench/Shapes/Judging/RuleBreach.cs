namespace Lamella.Bench;

/// <summary>One way in which a study breaks a rule.</summary>
internal sealed record RuleBreach(string Rule, string Message)
{
    public override string ToString() => $"{Rule}: {Message}";
}
