namespace Lamella.Protocols;

/// <summary>The policy with which every site starts, and to which drafts are fitted.</summary>
internal static class StartingPolicy
{
    /// <summary>Gets it for any coordinator.</summary>
    public static SitePolicy Value { get; } = PolicyReader.ParseOrThrow(CreateText("*"), "the starting policy");

    /// <summary>Gets it with the consortium's agreement, under which drafts and simulations are judged.</summary>
    public static SitePolicy Agreed { get; } = Value.AssumeAgreement();

    public static string CreateText(string coordinator) => $$"""
        # What this hospital allows, for all studies. Everything else is forbidden. Changes take effect at once.
        # Keys: docs/guides/steward/policy.md. Check this file: ./lamella site policy FOLDER

        coordinators: ["{{coordinator}}"]
        studies: ["*"]              # short names or hashes; * matches any text
        purposes: ["*"]             # purposes of studies, as proposed

        approval:
          names: ["*"]              # who may approve, e.g. ["Dr Ada Lovelace"]
          accounts: ["*"]           # accounts on this machine that may approve
          persons: 1                # 2: two people must approve, each with their own account

        # The figures that may leave, besides weights.
        # analyses: noisy totals for curves, adjusted ratios and subgroups. They can reveal a patient to whoever knows all others.
        # exact-totals: their counts have no noise if all hospitals agree. There, smallestCell counts patients of any outcome.
        # feasibility: noisy counts of patients, when a steward answers a researcher's question.
        # tile-counts: counts of the tissue that pathologists name. A steward reads and signs them before they leave.
        metrics: [training-loss, holdout-loss, column-sums, test-metrics, analyses, exact-totals, feasibility, tile-counts]
        smallestCell: 5             # minimum number of patients of each class behind a reported number
        tellCounts: false           # true: the coordinator gets the number of patients from 'site check'

        updates:                    # limits what one update can reveal
          minimumPatients: 10       # minimum number of different training patients behind an update
          minimumOwnPatients: 1     # from three hospitals, the minimum above counts the sum without its largest, and this one yours
          minBatch: 16              # minimum number of patients in a training step
          maxWidth: 0               # units of a hidden layer with clinical values as input; a unit can reveal one patient's row
          maxDropout: 0.25          # maximum dropout of a model with such a layer
          maxRebuilt: 0             # patients whose row a simulated attack may reconstruct; it runs before each approval
          # maxOutcomesRevealed: 20 # outcomes in 100 that it may read beyond prediction; slides usually need differential privacy
          maxSeeds: 20              # maximum number of seeds; each trains on other patients
          maximumParameters: 10000000
          roundBytes: 100000000
          studyBytes: 10000000000
          minimumSites: 1           # hospitals in a sum; 3: no single partner can read your updates; 1: you may train alone

        privacy:
          epsilon: 8                # every study and validation needs differential privacy with at most this epsilon
          budget: 10                # the epsilon that all of them together may spend of one patient; 10 admits one study
          # agreement: TITLE        # the consortium's signed agreement admits studies without it, whose members can read outcomes

        confinement: required       # optional: work also starts without a sandbox

        # hours: {from: "18:00", until: "06:00"}   # local time in which work may start
        # retention: 90                              # days after a study's end until its data here are deleted
        # machine: {cores: 2, bandwidth: 2000000}  # maximum processors, and bytes per second for files
        """ + "\n";
}
