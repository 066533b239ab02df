namespace Lamella.Cli;

/// <summary>What a validation tests on whom, with a person's answers. It is stored, so that nothing is asked twice.</summary>
/// <param name="Model">The full path of a pilot, a study's results or a passport.</param>
/// <param name="Name">The cohort's short name.</param>
/// <param name="Files">The cohort's slides and table, with paths in full; null if it is a part of the pilot's own table.</param>
internal sealed record ValidationRequest(string Model, SiteId Name, NewPatientFiles? Files)
{
    /// <summary>The answers to whether equal ids are the same people.</summary>
    public const string Same = "same", Other = "other";

    /// <summary>Gets the one value that marks the cohort in the pilot's own table; null if it has <see cref="Files"/>.</summary>
    public HeldOutRows? Rows { get; init; }

    /// <inheritdoc cref="StudyEntry.SlidesOfFeatures"/>
    public string? SlidesOfFeatures { get; init; }

    /// <summary>Gets the stamps of its patients' files, by which the cohort is known; empty until they were read.</summary>
    public ImmutableArray<string> Stamps { get; init; } = [];

    /// <summary>Gets the name of the store into which its slides are extracted; null for features.</summary>
    public string? Store { get; init; }

    /// <summary>Gets the columns and codes that a person has matched, as <c>--match</c> names them.</summary>
    public ImmutableArray<string> Matches { get; init; } = [];

    /// <summary>Gets the hash of the table that these answers were about; null for none.</summary>
    public string? TableSha256 { get; init; }

    /// <summary>Gets whether an id that has trained the model is the same person; null until a person has said so.</summary>
    public bool? AreEqualIdsSame { get; init; }

    /// <summary>Gets the checks and variables that a person has found right, although they are doubted.</summary>
    public ImmutableArray<string> Confirmed { get; init; } = [];

    /// <summary>Gets whether the model's risks are adjusted to this cohort; null if nobody has said so.</summary>
    public bool? Adjusts { get; init; }

    /// <returns>Null if there is no such file.</returns>
    public static string? HashTable(string? table) => File.Exists(table) ? FileDigest.Sha256(table) : null;

    /// <summary>Adds the answers of an earlier run on the same cohort, unless this one gives others.</summary>
    public ValidationRequest Recall(ValidationRequest earlier)
    {
        // Whoever corrects the codes in her table must not get them translated again.
        var isChanged = earlier.TableSha256 is { } before && before != HashTable(Files?.Table);
        var kept = earlier.Matches.RemoveAll(match => isChanged && MatchAnswers.IsAboutNumber(match));
        return this with
        {
            Files = earlier.Files is null ? Files : Files?.Recall(earlier.Files),
            SlidesOfFeatures = SlidesOfFeatures ?? (Directory.Exists(earlier.SlidesOfFeatures) ? earlier.SlidesOfFeatures : null),
            Stamps = earlier.Stamps,
            Store = earlier.Store,
            Matches = [.. kept.Except(Matches), .. Matches],
            AreEqualIdsSame = AreEqualIdsSame ?? earlier.AreEqualIdsSame,
            Confirmed = [.. earlier.Confirmed.Union(Confirmed)],
            Adjusts = Adjusts ?? earlier.Adjusts,
        };
    }

    /// <summary>Gets the request for another model, with the answers about its variables, and without an adjustment.</summary>
    public ValidationRequest ForModel(string model)
    {
        var variables = UsedVariables.List(PassportFolder.Open(ResultsPassport.Find(model)).ReadProtocol());
        return this with
        {
            Model = model,
            Matches = Matches.RemoveAll(match => !variables.Any(variable => MatchAnswers.IsAbout(match, variable))),
            Confirmed = [.. Confirmed.Intersect([.. DataChecks.All, DataChecks.UnlikeSlides, .. variables])],
            Adjusts = model == Model ? Adjusts : null,
        };
    }

    public ValidationRequest WithPaths(Func<string, string> change) => this with
    {
        Model = change(Model),
        Files = Files?.WithPaths(change),
        SlidesOfFeatures = SlidesOfFeatures is null ? null : change(SlidesOfFeatures),
    };
}
