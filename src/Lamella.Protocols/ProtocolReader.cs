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

    private static ProtocolReading Read(string text, string source, IEnumerable<string>? overrides, bool mayBeFinished = false)
    {
        var faults = new FaultList();
        if (DocumentReader.Read(text, source, faults) is not { } root)
            return new ProtocolReading(null, faults.Sorted());
        if (text.StartsWith(ProtocolEncoding.StoredHeading, StringComparison.Ordinal))
            RespellStored(root);

        var settings = (overrides ?? []).SelectMany(setting => SeveralModelsReader.ForEachModel(root, setting));
        Overrides.Apply(root, settings, NameOf, faults);
        RefuseRemovedMasks(root, faults);

        var isDeployed = root["runs"] is { } runs ? runs.Text == "deployed" : (bool?)null;
        if (Build(root, faults) is not { } written)
            return new ProtocolReading(null, faults.Sorted()) { IsDeployed = isDeployed };
        var protocol = Complete(DefaultSettings.Apply(written), root, faults);
        if (protocol?.ChoosesByResult() is true && !mayBeFinished)
            faults.AddRetired(root["primary"]!, "primary", RetiredKeys.ChoiceByResult.Name, RetiredKeys.ChoiceByResult.Remedy);
        if (written.Analyses?.Exact is false && !mayBeFinished)
            faults.AddRetired(root["analyses"]!, "analyses.exact", RetiredKeys.NoisyCounts.Name, RetiredKeys.NoisyCounts.Remedy);
        return new ProtocolReading(faults.Count > 0 ? null : protocol, faults.Sorted())
        {
            IsDeployed = isDeployed,
            Begun = [.. new[] { ReadAsBegun(written, root), ReadAsThirdVersion(written) }.OfType<StudyProtocol>()],
        };
    }

    /// <param name="mayBeFinished">Whether it may have <see cref="RetiredKeys.ChoiceByResult"/>, as a finished study may.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.FileMissing"/>.</exception>
    public static ProtocolReading ReadFile(string path, IEnumerable<string>? overrides = null, bool mayBeFinished = false) =>
        Read(SourceFile.ReadText(path, "study protocol"), path, overrides, mayBeFinished);

    /// <summary>Reads a protocol from a file, or throws with all its faults.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.FileMissing"/>, <see cref="ErrorCodes.ProtocolInvalid"/>.</exception>
    public static StudyProtocol ReadOrThrow(string path, IEnumerable<string>? overrides = null) =>
        Require(ReadFile(path, overrides), path);

    /// <summary>Reads a protocol from a text, or throws with all its faults.</summary>
    /// <param name="source">Where the text is from, for the message.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.ProtocolInvalid"/>.</exception>
    public static StudyProtocol ParseOrThrow(string text, string source) => Require(Read(text, source, null), source);

    /// <summary>Reads the text of a study that is not started from it, and so may have <see cref="RetiredKeys.ChoiceByResult"/>.</summary>
    /// <inheritdoc cref="ParseOrThrow"/>
    internal static StudyProtocol ParseExisting(string text, string source) =>
        Require(Read(text, source, overrides: null, mayBeFinished: true), source);

    /// <summary>Reads the protocol in the results of a study. It has every setting, and may have retired ones.</summary>
    /// <exception cref="LamellaException">As for <see cref="ReadOrThrow"/>.</exception>
    internal static StudyProtocol ReadFinished(string path)
    {
        var faults = new FaultList { AcceptsRetired = true };
        var root = DocumentReader.Read(SourceFile.ReadText(path, "study protocol"), path, faults);
        var protocol = root is null ? null : Build(root, faults);
        return Require(new ProtocolReading(protocol, faults.Sorted()), path);
    }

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

    /// <summary>Builds the protocol that a document spells out; null if there is any fault.</summary>
    private static StudyProtocol? Build(DocumentNode root, FaultList faults)
    {
        StudySchema.Root.Check(root, "", faults);
        return root["models"] is null ? ReadOneModel(root, faults) : SeveralModelsReader.Read(root, faults);
    }

    /// <summary>The results of 0.6.0 and earlier spell two keys as the ledger does.</summary>
    private static void RespellStored(DocumentNode root)
    {
        root["privacy"]?.Entries.RemoveAll(entry => entry is { Key: "sharedBy", Value.Integer: 1 });
        var masks = root["secureAggregation"]?.Entries ?? [];
        var blur = masks.FindIndex(entry => entry.Key == "blur");
        if (blur >= 0)
            masks[blur] = masks[blur] with { Key = "perturbation" };
    }

    private static void RefuseRemovedMasks(DocumentNode root, FaultList faults)
    {
        if (root["secureAggregation"] is not { Text: "off" or "false" or "none" } masks)
            return;
        faults.AddRetired(masks, "secureAggregation", RetiredKeys.NoMasks.Name, RetiredKeys.NoMasks.Remedy);
        root.Entries.RemoveAll(entry => entry.Value == masks);
    }

    /// <summary>Writes out what the recipe implies, and adds a fault for each setting that it cannot work with.</summary>
    private static StudyProtocol? Complete(StudyProtocol asked, DocumentNode root, FaultList faults)
    {
        foreach (var retired in RetiredKeys.Find(asked))
            faults.AddRetired(root, "", retired.Name, retired.Remedy);
        if (faults.Count > 0)
            return null;

        var protocol = ApplyRecipe(asked);
        if (protocol is { Models: null, IsEvaluation: false, Model.AverageWith: not null })
            faults.Add(root["model"]!, "model.averageWith", "The study has one model.", "Allowed: with models only.");
        foreach (var (key, fault, allowed) in MaskRequirements.FindConflicts(protocol))
            faults.Add(key.Split('.').Aggregate(root, (node, part) => node[part] ?? node), key, fault, $"Allowed: {allowed}.");
        return protocol;
    }

    /// <summary>Lets one line turn any draft into a study with a guarantee. Otherwise drops the keys that have no effect.</summary>
    private static StudyProtocol ApplyRecipe(StudyProtocol study)
    {
        if (study.Privacy is not null)
            return GuaranteeSettings.Apply(study);

        // A validation's protocol becomes a further training when its hospitals get the role for that.
        if (study.Start is not null && study.Sites.All(site => site.Role == SiteRole.Train))
            study = study with { ExternalPrivacy = null };

        // Only the guarantee counts outliers and measures a scale.
        var hasGuarantee = study.ExternalPrivacy is not null;
        var analyses = study.Analyses! with
        {
            CountOutliers = hasGuarantee && study.Task is RegressionTask ? true : null,
            MeasureScale = hasGuarantee && study.Task is RegressionTask or SurvivalTask ? true : null,
        };

        // A single split of version 2 or 3 could not have exact counts.
        var isIdle = analyses.Exact is true && study is { Split: not CrossValidation, IsEvaluation: false };
        return study with { Analyses = isIdle ? analyses with { Exact = null } : analyses };
    }

    /// <summary>Gets the protocol with the defaults of release 0.7.0.</summary>
    private static StudyProtocol? ReadAsThirdVersion(StudyProtocol written)
    {
        var study = DefaultSettings.Apply(written);
        study = study with { Analyses = study.Analyses! with { Version = 3, Exact = written.Analyses?.Exact ?? true } };
        return study.IsRetired ? null : ApplyRecipe(study);
    }

    /// <inheritdoc cref="ProtocolReading.Begun"/>
    private static StudyProtocol? ReadAsBegun(StudyProtocol written, DocumentNode root)
    {
        if (written.Privacy is not null)
            written = written with { SecureAggregation = written.SecureAggregation ?? new SecureAggregationSpec() };
        if (written.IsRetired)
            return null;
        if (written.Analyses!.Exact is false)
            written = written with { Analyses = written.Analyses with { Exact = null } };
        if (root["reporting"]?["minimumCell"] is null)
            written = written with { Reporting = written.Reporting with { MinimumCell = 1 } };
        if (written.Task is SurvivalTask survival && root["task"]!["loss"] is null)
            written = written with { Task = survival with { Loss = CoxLoss.Breslow, TypicalTime = null } };
        return ApplyRecipe(written);
    }

    private static string? NameOf(DocumentNode element) => element["id"]?.Text ?? StudyBuilder.StrategyName(element);
}
