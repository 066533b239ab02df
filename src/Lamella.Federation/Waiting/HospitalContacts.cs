using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>The e-mail addresses that a hospital has named for its roles. Each is a list with commas, and may be empty.</summary>
internal sealed partial record HospitalContacts(string Steward = "", string Pathologist = "", string Administrator = "")
{
    private const int MaxAddresses = 5, MaxLength = 254;

    /// <summary>Checks a list of addresses as a person has typed it, and gets its plain form.</summary>
    /// <exception cref="LamellaException">An address is invalid, or there are too many.</exception>
    public static string Normalise(string typed)
    {
        var addresses = Split(typed);
        if (addresses.Length > MaxAddresses || addresses.Any(address => address.Length > MaxLength || !Address().IsMatch(address)))
        {
            throw new LamellaException(ErrorCodes.UsageWrong, "An e-mail address is invalid, or there are too many.",
                $"Write up to {MaxAddresses} addresses like steward@example.org, without names, and separate them with commas.");
        }

        return string.Join(", ", addresses);
    }

    public static ImmutableArray<string> Split(string list)
    {
        var parts = list.Split([',', ';'], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return [.. parts.Distinct(StringComparer.OrdinalIgnoreCase)];
    }

    /// <exception cref="LamellaException">An address is invalid, or there are too many.</exception>
    public HospitalContacts Normalise() => new(Normalise(Steward), Normalise(Pathologist), Normalise(Administrator));

    /// <summary>Lists a role's addresses. The steward, or else the administrator, stands in for a role without any.</summary>
    public ImmutableArray<string> List(ContactRole role)
    {
        var own = role switch { ContactRole.Pathologist => Pathologist, ContactRole.Administrator => Administrator, _ => Steward };
        return Split(Array.Find([own, Steward, Administrator], list => list.Length > 0) ?? "");
    }

    [GeneratedRegex(@"^[A-Za-z0-9_'+=-]+(\.[A-Za-z0-9_'+=-]+)*@[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)*\z")]
    private static partial Regex Address();
}
