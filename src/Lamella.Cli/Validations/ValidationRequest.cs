namespace Lamella.Cli;

/// <summary>What a validation tests on whom, with a person's answers. Its folder keeps it, so that nothing is asked twice.</summary>
/// <param name="Model">The full path of a pilot, a study's results or a passport.</param>
/// <param name="Name">The cohort's short name.</param>
/// <param name="Files">The cohort's slides and table, with paths in full; null if it is a part of the pilot's own table.</param>
internal sealed record ValidationRequest(string Model, SiteId Name, NewPatientFiles? Files)
{
    /// <summary>Gets the one value that marks the cohort in the pilot's own table; null if it has <see cref="Files"/>.</summary>
    public HeldOutRows? Rows { get; init; }

    /// <inheritdoc cref="PilotRecord.SlidesOfFeatures"/>
    public string? SlidesOfFeatures { get; init; }

    /// <summary>Gets the folder at which the paths of its map start; null until the map is written.</summary>
    public string? Data { get; init; }

    /// <summary>Gets the columns and codes that a person has matched, as <c>--match</c> names them.</summary>
    public ImmutableArray<string> Matches { get; init; } = [];

    /// <summary>Gets the hash of the table that these answers were about; null for none.</summary>
    public string? TableSha256 { get; init; }

    /// <summary>Gets whether an id that the pilot has too is the same person; null until a person has said so.</summary>
    public bool? AreEqualIdsSame { get; init; }

    /// <inheritdoc cref="PilotRecord.Confirmed"/>
    public ImmutableArray<string> Confirmed { get; init; } = [];

    /// <summary>Gets whether the model's risks are adjusted to this cohort.</summary>
    public bool Adjusts { get; init; }

    /// <summary>Adds the answers of an earlier run on the same table, unless this one gives others.</summary>
    public ValidationRequest Recall(ValidationRequest? earlier)
    {
        var table = File.Exists(Files?.Table) ? Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(Files.Table))) : null;
        if (earlier is null || earlier.Files?.Table != Files?.Table)
            return this with { Data = earlier?.Data, TableSha256 = table };

        // Whoever corrects the codes in her table must not get them translated again.
        var isChanged = earlier.TableSha256 is { } before && before != table;
        var kept = earlier.Matches.RemoveAll(match => isChanged && MatchAnswers.IsAboutNumber(match));
        return this with
        {
            Data = earlier.Data,
            TableSha256 = table,
            Files = Files?.Recall(earlier.Files!),
            Matches = [.. kept.Except(Matches), .. Matches],
            AreEqualIdsSame = AreEqualIdsSame ?? earlier.AreEqualIdsSame,
            Confirmed = [.. earlier.Confirmed.Union(Confirmed)],
            Adjusts = Adjusts || earlier.Adjusts,
        };
    }
}
