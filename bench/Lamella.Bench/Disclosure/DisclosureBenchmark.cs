using System.Text.Json.Nodes;

namespace Lamella.Bench;

/// <summary>Audits the public files of made-up consortia and pilots, and measures how much they still show.</summary>
internal sealed class DisclosureBenchmark(int consortia, int pilots) : IBenchmark
{
    public string Name => "disclosure";

    public string Summary => "the small groups that public files determine, in lopsided consortia, their retrainings and pilots";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var audits = Enumerable.Range(0, consortia).Select(seed => Audit(seed, Path.Combine(scratch, $"{seed}"))).ToList();
        var pooled = AuditLocal(scratch, "pooled", consortia, seed => new AuditedConsortium(seed, isPooled: true));
        var alone = AuditLocal(scratch, "pilot", pilots, seed => new AuditedConsortium(seed, isAlone: true));
        var retrainings = audits.FindAll(audit => audit.RetrainingHasOutcomes is not null);
        var shownShare = 100.0 * audits.Sum(audit => audit.PublicFigures) / audits.Sum(audit => audit.MembersFigures);
        return
        [
            BenchmarkRow.AtMost($"{Name}/consortia with a fault", audits.Count(audit => audit.HasFault), $"of {consortia}", 0),
            BenchmarkRow.AtMost($"{Name}/pooled studies with a fault", pooled.Count(hasFault => hasFault is true), $"of {consortia}", 0),
            BenchmarkRow.Plain($"{Name}/pooled studies without a public report", pooled.Count(one => one is null), $"of {consortia}"),
            BenchmarkRow.AtMost($"{Name}/pilots with a fault", alone.Count(hasFault => hasFault is true), $"of {pilots}", 0),
            BenchmarkRow.Plain($"{Name}/pilots without a public report", alone.Count(one => one is null), $"of {pilots}"),
            BenchmarkRow.Plain($"{Name}/hospitals' figures that are public", shownShare, "%"),
            BenchmarkRow.Plain($"{Name}/retrainings with public outcomes", retrainings.Count(audit => audit.RetrainingHasOutcomes is true),
                $"of {retrainings.Count}"),
        ];
    }

    private static AuditResult Audit(int seed, string folder)
    {
        var consortium = new AuditedConsortium(seed);
        var study = new AuditedStudy(consortium, folder);
        study.RunAsync().GetAwaiter().GetResult();
        var faults = study.FindFaults(study.ReadPublicFiles());
        if (faults.Count > 0)
            Console.Error.WriteLine($"Seed {seed}: {string.Join(' ', faults.Take(3))}");

        var published = CountHospitalFigures(Read(study.Results, "findings.json")["comparisons"]!);
        var result = new AuditResult(faults.Count > 0, published, CountMembersFigures(study.Results));
        if (!consortium.IsRetrained)
            return result;
        var outcomes = Read(study.Retrained, "findings.json")["groups"]![0]!["outcomes"]!.AsArray();
        return result with { RetrainingHasOutcomes = outcomes.Count > 0 };
    }

    private static List<bool?> AuditLocal(string scratch, string kind, int count, Func<int, AuditedConsortium> create) =>
        [.. Enumerable.Range(0, count).Select(seed => AuditLocal(create(seed), Path.Combine(scratch, $"{kind}-{seed}")))];

    /// <returns>Whether its public files have a fault; null if it has none.</returns>
    private static bool? AuditLocal(AuditedConsortium consortium, string folder)
    {
        var study = new AuditedStudy(consortium, folder);
        study.RunAsync().GetAwaiter().GetResult();
        if (!study.IsCleared)
            return null;

        var faults = study.FindFaults(study.ReadPublicFiles());
        if (faults.Count > 0)
            Console.Error.WriteLine($"{Path.GetFileName(folder)}: {string.Join(' ', faults.Take(3))}");
        return faults.Count > 0;
    }

    private static JsonNode Read(string folder, string file) => JsonNode.Parse(File.ReadAllText(Path.Combine(folder, file)))!;

    private static int CountHospitalFigures(JsonNode comparisons) => comparisons["summaries"]!.AsArray().Count(summary =>
        $"{summary!["arm"]} {summary["scope"]}".StartsWith("federated site:", StringComparison.Ordinal) && summary["mean"] is not null);

    private static int CountMembersFigures(string results) => PlainCsv.Read(Path.Combine(results, StudyTables.SummaryName))
        .Where(row => row["arm"] == ArmNames.Federated && row["scope"].StartsWith("site:", StringComparison.Ordinal))
        .Where(row => row["mean"].Length > 0)
        .DistinctBy(row => row["scope"] + row["strategy"])
        .Count();

    private sealed record AuditResult(bool HasFault, int PublicFigures, int MembersFigures, bool? RetrainingHasOutcomes = null);
}
