namespace Lamella.Bench;

/// <summary>The command line of <see cref="StudiesCommand"/>.</summary>
internal sealed record StudiesOptions
{
    public const string Usage = "lamella bench studies [NAME ...] [--deployed] [--out FOLDER] [--json FILE] [--list]";

    /// <summary>Gets the studies to run; all if empty.</summary>
    public IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>Gets whether the coordinator and each site run in processes of their own.</summary>
    public bool IsDeployed { get; init; }

    /// <summary>Gets the folder that keeps drafts, reports and logs; null: they are deleted.</summary>
    public string? Output { get; init; }

    public string? JsonFile { get; init; }

    public bool ListOnly { get; init; }

    /// <exception cref="ArgumentException">An argument is invalid; the message lists the valid ones.</exception>
    public static StudiesOptions Parse(IReadOnlyList<string> arguments)
    {
        var (options, known) = (new StudiesOptions(), OrdinaryStudies.Studies.Select(study => study.Name).ToList());
        for (var i = 0; i < arguments.Count; i++)
        {
            options = arguments[i] switch
            {
                "--deployed" => options with { IsDeployed = true },
                "--list" => options with { ListOnly = true },
                "--out" => options with { Output = ReadPath() },
                "--json" => options with { JsonFile = ReadPath() },
                var name when known.Contains(name) => options with { Names = [.. options.Names, name] },
                var unknown => throw Refuse($"'{unknown}' is neither a study nor an option."),
            };

            string ReadPath() => i + 1 < arguments.Count && arguments[i + 1] is [not '-', ..] ? Path.GetFullPath(arguments[++i])
                : throw Refuse($"{arguments[i]} needs a path.");
        }

        return options;

        ArgumentException Refuse(string reason) => new($"{reason}\nusage: {Usage}\nstudies: {string.Join(", ", known)}");
    }
}
