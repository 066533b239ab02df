using System.Security.Claims;

namespace Lamella.Web;

/// <summary>Reads what the identity provider has said about a person.</summary>
internal sealed class ProviderClaims(ClaimsPrincipal claims, ProviderSettings settings)
{
    /// <summary>How far the provider's clock may be behind the console's.</summary>
    public const int MaxClockSkewSeconds = 30;

    /// <summary>The claims that can name a person, best first.</summary>
    private static readonly string[] NameClaims = ["name", "preferred_username", "upn", "unique_name", "email", "sub"];

    public string Account => Person.ExternalPrefix + claims.FindFirstValue("sub");

    public string Name => EventDescriber.Plain(NameClaims.Select(claims.FindFirstValue).First(name => !string.IsNullOrWhiteSpace(name))!);

    public ImmutableArray<string> Roles => [.. settings.Roles.Where(role => role.Value.Intersect(Groups).Any()).Select(role => role.Key)];

    private IEnumerable<string> Groups => claims.FindAll(settings.GroupsClaim).Select(claim => claim.Value);

    /// <summary>Gets the seconds that have at least passed since the person proved who they are; null without auth_time.</summary>
    public double? GetAuthenticationAge(DateTimeOffset now)
    {
        if (ReadSeconds("auth_time") is not { } authenticated || ReadSeconds("iat") is not { } issued)
            return null;

        // The token's time of issue is by the same clock as auth_time, but Entra ID dates it five minutes back.
        var providerNow = Math.Max(issued, now.ToUnixTimeSeconds() - MaxClockSkewSeconds);
        return providerNow - authenticated;
    }

    /// <summary>Explains to an administrator why the person has no role. Only groups are shown with their values.</summary>
    public string ExplainMissingRole()
    {
        var wanted = settings.Roles.Values.SelectMany(groups => groups).ToList();
        var other = claims.Claims.FirstOrDefault(claim => wanted.Contains(claim.Value) && !NameClaims.Contains(claim.Type));
        var found = Groups.Any() ? $"The claim '{settings.GroupsClaim}' has: {Join(Groups)}."
            : $"The claim '{settings.GroupsClaim}' is missing.";
        var advice = other is not null ? $" The claim '{new LogText(other.Type)}' has such a value; check groupsClaim."
            : claims.HasClaim(claim => claim.Type is "_claim_names" or "hasgroups")
                ? " The provider has left out the groups because there are too many; use app roles." : "";
        return $"These claims arrived: {Join(claims.Claims.Select(claim => claim.Type))}. {found} A role needs one of: {Join(wanted)}."
            + advice;
    }

    private static LogText Join(IEnumerable<string> values) => string.Join(", ", values.Distinct().Order(StringComparer.Ordinal));

    private double? ReadSeconds(string claim) =>
        double.TryParse(claims.FindFirstValue(claim), CultureInfo.InvariantCulture, out var seconds) ? seconds : null;
}
