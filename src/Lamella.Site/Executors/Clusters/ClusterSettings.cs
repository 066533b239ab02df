using System.Text.RegularExpressions;

namespace Lamella.Site;

/// <summary>
/// How a site runs its jobs on the hospital's cluster: by three commands, or by the settings of Slurm, from which they are made. A command
/// gets <c>{name}</c>, and the one that submits also <c>{script}</c>.
/// </summary>
internal sealed partial record ClusterSettings
{
    /// <summary>Gets the command that puts a script into the queue under a name.</summary>
    public string? Submit { get; init; }

    /// <summary>Gets the command that prints the state of the job with a name, or nothing if no job has it.</summary>
    public string? State { get; init; }

    /// <summary>Gets the command that ends the job with a name.</summary>
    public string? Cancel { get; init; }

    /// <summary>Gets the settings of Slurm; null with commands of one's own.</summary>
    public SlurmSettings? Slurm { get; init; }

    /// <summary>Gets modules to load on the node, such as <c>cuda/12</c>.</summary>
    public ImmutableArray<string> Modules { get; init; } = [];

    /// <summary>Gets whether its jobs ask for a GPU, which the machine that submits them need not have.</summary>
    internal bool AsksForGpu => (Slurm?.Gres ?? Submit ?? "").Contains("gpu", StringComparison.OrdinalIgnoreCase);

    /// <summary>Gets the three commands.</summary>
    /// <exception cref="LamellaException">A setting is missing or invalid.</exception>
    public (string Submit, string State, string Cancel) GetCommands()
    {
        if (Modules.Any(module => !Word().IsMatch(module)))
            throw Invalid("'modules' has a name with other characters than letters, digits and ._/+-.");
        if (Slurm is { } slurm)
            return Submit is null && State is null && Cancel is null ? slurm.GetCommands()
                : throw Invalid("It has both 'slurm' and commands. Keep one.");
        return (Submit, State, Cancel) is ({ } submit, { } state, { } cancel) && submit.Contains("{script}")
            && new[] { submit, state, cancel }.All(command => command.Contains("{name}"))
            ? (submit, state, cancel)
            : throw Invalid("It needs 'slurm', or 'submit' with {name} and {script}, and 'state' and 'cancel' with {name}.");
    }

    internal static LamellaException Invalid(string fault) =>
        new(ErrorCodes.UsageWrong, $"'cluster' in site.json is invalid: {fault}",
            "Correct it; docs/guides/administrator/cluster.md has examples.");

    [GeneratedRegex(@"\A[\w./+-]+\z")]
    internal static partial Regex Word();
}
