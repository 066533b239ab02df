namespace Lamella.Protocols;

/// <summary>
/// Reads a study protocol from YAML or JSON (text that starts with a brace) and judges it as a whole: every fault at once, each with its
/// line, what is wrong and what is allowed.
/// </summary>
internal static class ProtocolReader
{
    /// <param name="text">YAML or JSON.</param>
    /// <param name="overrides">
    /// Settings <c>path=value</c> applied before judging, in order: keys with dots, list elements by index or by name, id or strategy, e.g.
    /// <c>training.rounds=3</c>, <c>strategies.FedAvg.optimiser.learningRate=.1</c>.
    /// </param>
    public static ProtocolReading Read(string text, IEnumerable<string>? overrides = null) => Read(text, "the protocol", overrides);

    /// <param name="hasRun">Whether the text records a finished study, whose inputs stay scaled as they were.</param>
    private static ProtocolReading Read(string text, string source, IEnumerable<string>? overrides, bool hasRun = false)
    {
        var faults = new FaultList();
        if (DocumentReader.Read(text, source, faults) is not { } root)
            return new ProtocolReading(null, faults.Sorted());
        ApplySettings(root, text, [.. overrides ?? []], faults);
        StudySchema.Root.Check(root, "", faults);
        var protocol = root["models"] is null ? ReadOneModel(root, faults) : SeveralModelsReader.Read(root, faults);
        if (protocol is not null && root["tune"] is { } tune)
            protocol = TuneChecks.AddSettings(protocol, tune, setting => Read(text, [.. overrides ?? [], .. setting]), faults);
        var asked = protocol is null ? null : RecipeSettings.Apply(protocol, root);
        protocol = asked is null || hasRun ? asked : RemovedMasks.Apply(PrivateInputs.Apply(asked));
        foreach (var (key, fault, allowed) in protocol is null ? [] : MaskRequirements.FindConflicts(protocol))
            faults.Add(key.Split('.').Aggregate(root, (node, part) => node[part] ?? node), key, fault, $"Allowed: {allowed}.");
        return new ProtocolReading(faults.Count > 0 ? null : protocol, faults.Sorted())
        {
            IsDeployed = root["runs"] is { } runs ? runs.Text == "deployed" : null,
            Asked = asked,
        };
    }

    /// <exception cref="LamellaException"><see cref="ErrorCodes.FileMissing"/>.</exception>
    public static ProtocolReading ReadFile(string path, IEnumerable<string>? overrides = null) =>
        Read(SourceFile.ReadText(path, "study protocol"), path, overrides);

    /// <summary>Reads a protocol from a file, or throws with all its faults.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.FileMissing"/>, <see cref="ErrorCodes.ProtocolInvalid"/>.</exception>
    public static StudyProtocol ReadOrThrow(string path, IEnumerable<string>? overrides = null) =>
        Require(ReadFile(path, overrides), path);

    /// <summary>Reads a protocol from a text, or throws with all its faults.</summary>
    /// <param name="source">Where the text is from, for the message.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.ProtocolInvalid"/>.</exception>
    public static StudyProtocol ParseOrThrow(string text, string source) => Require(Read(text, source, null), source);

    /// <summary>Reads the protocol in the results of a study.</summary>
    /// <exception cref="LamellaException">As for <see cref="ReadOrThrow"/>.</exception>
    internal static StudyProtocol ReadFinished(string path) =>
        Require(Read(SourceFile.ReadText(path, "study protocol"), path, null, hasRun: true), path);

    /// <summary>Checks the sections of a document against each other, and builds its protocol; null if there is any fault.</summary>
    internal static StudyProtocol? ReadOneModel(DocumentNode root, FaultList faults)
    {
        if (root["primary"] is { } primary)
            faults.Add(primary, "primary", "The study has one model.", "Allowed: with models only.");
        StudyChecks.Check(root, faults);
        ModelChecks.CheckLayout(root, faults);
        return faults.Count > 0 ? null : StudyBuilder.Build(root);
    }

    /// <summary>Gets the protocol of a reading, or throws with all its faults.</summary>
    internal static StudyProtocol Require(ProtocolReading reading, string source) =>
        reading.Protocol ?? throw SourceFile.Invalid(ErrorCodes.ProtocolInvalid, source, reading.Faults);

    private static void ApplySettings(DocumentNode root, string text, List<string> settings, FaultList faults)
    {
        if (settings.Count == 0)
            return;

        var unused = UnusedColumns.Insert(root, text);
        Overrides.Apply(root, settings.SelectMany(setting => SeveralModelsReader.ForEachModel(root, setting)), NameOf, faults);
        UnusedColumns.RemoveUntouched(root, unused);
        DependentKeys.Adapt(root);
    }

    private static string? NameOf(DocumentNode element) => element["id"]?.Text ?? StudyBuilder.StrategyName(element);
}
