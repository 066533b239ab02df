namespace Lamella.Cli;

/// <summary>The option that says whose a file is, where two patients could own it.</summary>
internal sealed class OwnerOption : Option<string[]>
{
    public OwnerOption()
        : base("--owner") =>
        Description = $"FILE=ID: the patient of a slide or bag that two could own, or '{SlidePatients.Nobody}'. Repeat it for each file.";

    /// <returns>Each file's patient; null without the option.</returns>
    /// <exception cref="LamellaException">A value has no equals sign.</exception>
    public ImmutableSortedDictionary<string, string>? Read(ParseResult parsed)
    {
        var owners = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        foreach (var pair in parsed.GetValue(this) ?? [])
        {
            // A file's name is more likely to have an equals sign than an id is.
            var at = pair.LastIndexOf('=');
            if (at <= 0 || at == pair.Length - 1)
                throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid value: --owner {pair}.", "Write it as: --owner FILE=ID");
            owners[pair[..at].Replace('\\', '/')] = pair[(at + 1)..];
        }

        return owners.Count == 0 ? null : owners.ToImmutable();
    }
}
