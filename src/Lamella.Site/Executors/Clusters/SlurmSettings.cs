namespace Lamella.Site;

/// <summary>What a job asks of Slurm; everything left out is the cluster's default.</summary>
/// <remarks>
/// The state comes from squeue, because sacct needs an accounting database that many clusters lack.
/// </remarks>
internal sealed record SlurmSettings
{
    /// <summary>Gets the partition, such as <c>gpu</c>.</summary>
    public string? Partition { get; init; }

    public string? Account { get; init; }

    /// <summary>Gets the quality of service.</summary>
    public string? Qos { get; init; }

    /// <summary>Gets the longest time of a job, such as <c>8:00:00</c> or <c>2-0</c>. Longer studies take several jobs.</summary>
    public string? Time { get; init; }

    /// <summary>Gets the memory, such as <c>32G</c>.</summary>
    public string? Memory { get; init; }

    public int? Cores { get; init; }

    /// <summary>Gets other resources, such as <c>gpu:1</c>.</summary>
    public string? Gres { get; init; }

    /// <summary>Gets the memory in bytes; null when it is Slurm's default. Without a unit, Slurm counts megabytes.</summary>
    internal long? GetMemoryBytes()
    {
        if (Memory is null)
            return null;
        var unit = "KMGT".IndexOf(char.ToUpperInvariant(Memory[^1]), StringComparison.Ordinal);
        return long.TryParse(unit < 0 ? Memory : Memory[..^1], NumberStyles.None, CultureInfo.InvariantCulture, out var count) && count > 0
            ? count << (10 * (unit < 0 ? 2 : unit + 1)) : null;
    }

    /// <summary>Gets the commands. Slurm keeps the names of ended jobs for some minutes, with the reason why they ended.</summary>
    /// <exception cref="LamellaException">A setting has characters that Slurm does not know.</exception>
    internal (string Submit, string State, string Cancel) GetCommands()
    {
        (string Option, string? Value)[] asked =
        [
            ("partition", Partition), ("account", Account), ("qos", Qos), ("time", Time), ("mem", Memory),
            ("cpus-per-task", Cores?.ToString(CultureInfo.InvariantCulture)), ("gres", Gres),
        ];
        foreach (var (option, value) in asked)
        {
            if (value is not null && !value.Split(':', ',', '=').All(part => ClusterSettings.Word().IsMatch(part)))
                throw ClusterSettings.Invalid($"'{value}' is no value for Slurm's --{option}.");
        }

        // A job that is queued again would start from the beginning; the site asks for it, and continues from the last committed round.
        return ($"sbatch --parsable --no-requeue --export=NONE --output=/dev/null --job-name={{name}}"
                + $"{string.Concat(asked.Where(a => a.Value is not null).Select(a => $" --{a.Option}={a.Value}"))} {{script}}",
            "squeue --noheader --all --states=all --name={name} --format=%T", "scancel --name={name}");
    }
}
