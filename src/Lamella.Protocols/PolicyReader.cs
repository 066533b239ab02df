namespace Lamella.Protocols;

/// <summary>Reads a site's policy from YAML or JSON, with every fault at once.</summary>
internal static class PolicyReader
{
    /// <summary>Reads a policy from the text of a file.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.PolicyInvalid"/>, with all faults.</exception>
    public static SitePolicy ParseOrThrow(string text, string path)
    {
        var faults = new FaultList();
        if (DocumentReader.Read(text, path, faults) is { } root)
        {
            PolicySchema.Root.Check(root, "", faults);
            PolicyArchives.Check(root, faults);
            if (faults.Count == 0)
                return Build(root);
        }

        throw SourceFile.Invalid(ErrorCodes.PolicyInvalid, path, faults.Sorted());
    }

    /// <summary>Reads a policy from a file.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.FileMissing"/>, <see cref="ErrorCodes.PolicyInvalid"/>.</exception>
    public static SitePolicy ReadOrThrow(string path) => ParseOrThrow(SourceFile.ReadText(path, "policy", ErrorCodes.PolicyInvalid), path);

    /// <summary>
    /// Written out, because a property that a serialiser fails to find would silently have its default, and allow what the hospital
    /// forbids.
    /// </summary>
    private static SitePolicy Build(DocumentNode root)
    {
        var approval = root["approval"]!;
        var updates = root["updates"];
        var machine = root["machine"];
        var defaults = new SitePolicy { Coordinators = [], Studies = [], Purposes = [], Approvers = [], Accounts = [] };
        return new SitePolicy
        {
            Coordinators = TextsOf(root["coordinators"]),
            Studies = TextsOf(root["studies"]),
            Purposes = TextsOf(root["purposes"]),
            Approvers = TextsOf(approval["names"]),
            Accounts = TextsOf(approval["accounts"]),
            RequiredApprovers = (int)(approval["persons"]?.Integer ?? defaults.RequiredApprovers),
            Metrics = TextsOf(root["metrics"]),
            MinCellSize = (int)(root["smallestCell"]?.Integer ?? defaults.MinCellSize),
            MinPatients = updates?["minimumPatients"]?.Integer ?? defaults.MinPatients,
            MinOwnPatients = updates?["minimumOwnPatients"]?.Integer,
            MinBatchSize = (int?)updates?["minBatch"]?.Integer,
            MaxWidth = (int?)updates?["maxWidth"]?.Integer,
            MaxDropout = updates?["maxDropout"]?.Number,
            MaxRebuiltPatients = (int?)updates?["maxRebuilt"]?.Integer,
            MaxOutcomesRead = (int?)updates?["maxOutcomesRead"]?.Integer,
            MaxOutcomesRevealed = (int?)updates?["maxOutcomesRevealed"]?.Integer,
            MaxSeeds = (int?)updates?["maxSeeds"]?.Integer,
            MaxParameters = updates?["maximumParameters"]?.Integer ?? defaults.MaxParameters,
            MaxUpdateBytes = updates?["roundBytes"]?.Integer ?? defaults.MaxUpdateBytes,
            MaxStudyBytes = updates?["studyBytes"]?.Integer ?? defaults.MaxStudyBytes,
            MinSites = (int)(updates?["minimumSites"]?.Integer ?? defaults.MinSites),
            CountsConfirmedSites = updates?["confirmedSites"]?.Flag is true,
            AllowsExactSums = updates?["exactSums"]?.Flag is true,
            MaxEpsilon = root["privacy"]?["epsilon"]?.Number,
            Agreement = root["privacy"]?["agreement"]?.Text,
            Budget = root["privacy"]?["budget"]?.Number ?? defaults.Budget,
            SharesPatientCounts = root["tellCounts"]?.Flag is true,
            WorkFrom = TimeOf(root["hours"]?["from"]),
            WorkUntil = TimeOf(root["hours"]?["until"]),
            RetentionDays = (int?)root["retention"]?.Integer,
            AllowsUnconfinedWork = root["confinement"]?.Text == PolicySchema.Optional,
            MaxCores = (int?)machine?["cores"]?.Integer,
            MaxBytesPerSecond = machine?["bandwidth"]?.Integer,
            Archives = PolicyArchives.Build(root),
        };
    }

    private static ImmutableArray<string> TextsOf(DocumentNode? node) => [.. node?.Texts ?? []];

    private static TimeOnly? TimeOf(DocumentNode? node) => node?.Text is { } text ? TimeOnly.ParseExact(text, "HH:mm") : null;
}
