namespace Lamella.Bench;

/// <summary>A study on <see cref="SyntheticConsortium"/>. Its settings are fixed, so that versions of Lamella do the same work.</summary>
internal sealed record RealSizeStudy(string Name, string Settings)
{
    public const int Rounds = 12, Steps = 8, TilesPerStep = 512, Seed = 42;

    public static RealSizeStudy Network { get; } = new("network", $$"""
        seeds: [{{Seed}}]
        inputs:
          clinical: all
          standardise: declared
          bags: {dimension: {{SyntheticConsortium.Dimension}}, standardise: federated}
          fusion: late
        model: {head: deepmil}
        training:
          rounds: {{Rounds}}
          roundSteps: {{Steps}}
          tilesPerStep: {{TilesPerStep}}
          batch: 16
          optimiser: {kind: adam, learningRate: 0.001, keepState: true}
        strategies: [{kind: fedavg}]
        baselines: {local: false, ensemble: false, pooled: false}
        """);

    public static RealSizeStudy Regression { get; } = new("regression", $$"""
        seeds: [42, 43, 44, 45, 46]
        inputs:
          clinical: all
          standardise: declared
          bags: {dimension: {{SyntheticConsortium.Dimension}}, standardise: federated, pool: [mean, spread, quartiles]}
          fusion: early
        model: {head: logistic}
        training: {rounds: 18, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001} }
        strategies: [{kind: lbfgs}]
        """);

    /// <summary>Gets the path of the protocol.</summary>
    public string GetFile(string folder) => Path.Combine(folder, Name + ".yaml");

    /// <summary>Writes the protocol and the hospitals' maps.</summary>
    public void Write(string folder)
    {
        File.WriteAllText(GetFile(folder), $$"""
            study: {{Name}}
            title: Speed at real size
            question: Do the tiles predict response?
            sites: [{{string.Join(", ", SyntheticConsortium.Hospitals.Select(h => "{id: " + h.Name + ", role: train}"))}}]
            dictionary:
              - {name: age, type: number, typical: 60, spread: 12, knownAt: diagnosis}
              - {name: response, type: code, codes: [no, yes], knownAt: later}
            task: {kind: binary, outcome: response, positive: yes}
            split: {kind: seeded, testShare: 0.3}
            reporting: {minimumCell: 5, verdict: {margin: 0.05} }
            {{Settings}}
            """);
        Directory.CreateDirectory(Path.Combine(folder, Name));
        foreach (var (hospital, _) in SyntheticConsortium.Hospitals)
        {
            File.WriteAllText(Path.Combine(folder, SiteMapLocator.Beside(Name, new SiteId(hospital))), $$"""
                tables: [{file: {{hospital}}/clinical.csv, patient: patient_id}]
                bags: {{hospital}}/bags
                declaredContract:
                  encoderSha256: synthetic
                  micronsPerPixel: 0.5
                  tileSize: 224
                  preprocessing: none
                  dimension: {{SyntheticConsortium.Dimension}}
                """);
        }
    }
}
