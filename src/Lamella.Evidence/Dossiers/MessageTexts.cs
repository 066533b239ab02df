namespace Lamella.Evidence;

/// <summary>Describes every kind of message that leaves a hospital. A test compares the list with the declared kinds.</summary>
internal static class MessageTexts
{
    private const string Coordinator = "the coordinator", NotKept = "not kept after the answer";

    private static readonly ImmutableArray<(string Name, string WhatFor, string Recipient, string Retention)> Words =
    [
        ("join", "Exchanges a join code for a certificate.", Coordinator, "name and public key stay in the ledger; the code works once"),
        ("renew", "Asks for a new certificate for the same key.", Coordinator, NotKept),
        ("hello", "Opens the connection.", Coordinator, "until the connection closes"),
        ("report", "Reports that the site is running, and its progress.", Coordinator, "until the next report"),
        ("request", "Requests a file of a round in which the site takes part.", Coordinator, NotKept),
        ("statement", "Puts something on record with the hospital's signature. Every kind is listed below.",
            "the coordinator; through the ledger also every site and everyone who is given a copy", "without time limit, in the ledger"),
    ];

    public static IReadOnlyList<DossierMessage> Of(DossierSubject subject, StudyTraffic volume)
    {
        var update = DescribeUpdate(subject.Protocol);
        if (HeldOutTexts.OnlyTallies(subject))
            update.WhatFor = "Sends counts and sums over the tested patients, with noise and masks. It changes no model.";
        if (subject.Protocol.IsEvaluation && subject.Protocol.Plan.HasTotals)
            update.Recipient = "the coordinator and the study's other hospitals";
        else if (subject.Protocol.Plan.HasFullTally && subject.Protocol.MainSites.Length < subject.Protocol.Sites.Length)
            update.Recipient += "; for the totals also the hospitals that only test";
        return [.. Words.Append(update).Select(w => Of(w.Name, w.WhatFor, w.Recipient, w.Retention, volume))];
    }

    /// <summary>Lists the files that the dossier's hospitals send.</summary>
    public static IEnumerable<DossierRelease> ListReleases(DossierSubject subject)
    {
        var all = ListReleases(subject.Protocol.Plan);
        if (!HeldOutTexts.OnlyTallies(subject))
            return subject.Protocol.IsEvaluation ? [] : all;
        var tallies = all.Where(release => release.Round == NameOf(RoundKind.Tally));
        return tallies.Select(release => release with { Masked = HeldOutTexts.AreMixed(subject) });
    }

    /// <summary>Lists the files of the plan.</summary>
    public static IEnumerable<DossierRelease> ListReleases(TrainingPlan plan) =>
        from method in plan.Methods
        from release in method.Releases
        select new DossierRelease(method.Name, NameOf(release.Kind), release.Kind switch
        {
            RoundKind.Preparation => "sums that scale the inputs",
            RoundKind.Counting => method.Tally is null ? "counts of codes, and sums for the table of patients" : "counts of codes",
            RoundKind.Tally => "totals for the report's figures and tables",
            _ => method.UsesAllPatients ? "gradients over all training patients" : "changes of the weights",
        }, (release.Kind == RoundKind.Tally ? 1 : method.TrainedRuns) * release.Count, release.Bytes, plan.Sum.HidesHospitals,
            release.Protection switch
            {
                Protection.Perturbation => "perturbed, without a guarantee",
                Protection.DifferentialPrivacy => "differential privacy",
                Protection.None => "no noise",
                _ => throw new NotSupportedException($"A dossier cannot describe the protection {release.Protection}."),
            });

    /// <summary>Gets how long the coordinator keeps an update.</summary>
    public static string DescribeUpdateRetention(StudyProtocol protocol) => protocol.Plan.Sum.IsMasked
        ? "masked, until the next round is recorded at the latest, then deleted" : "until the round is recorded, then deleted";

    private static (string Name, string WhatFor, string Recipient, string Retention) DescribeUpdate(StudyProtocol protocol) => (
        "update",
        "Sends the changes to the model from one round of training. They are computed from all training patients of the site and name none "
            + "of them." + (protocol.Plan.Guarantee is null ? "" : " The site adds noise.")
            + (!protocol.Plan.Methods.Any(method => method is PrivateGradient { Scale: not null }) ? ""
                : $" The first {PrivateScale.Steps} rounds of a regression instead count the patients in ranges of each input, with the "
                    + "same noise.")
            + (!protocol.Plan.Sum.HidesHospitals ? ""
                : " The site masks the file, so that only the sum of all hospitals' files can be read."),
        protocol.Plan.Sum.IsMasked && protocol.Plan.HasRegression
            ? $"the coordinator; in a regression{(!protocol.Plan.HasTotals ? "" : " and for the totals")} also the other training "
            + "hospitals"
            : !protocol.Plan.HasTotals ? "the coordinator only" : "the coordinator; for the totals also the other training hospitals",
        $"at the coordinator: {DescribeUpdateRetention(protocol)}");

    private static string NameOf(RoundKind kind) => kind.ToString().ToLowerInvariant();

    private static DossierMessage Of(string name, string whatFor, string recipient, string retention, StudyTraffic volume)
    {
        var kind = EgressKinds.All.Single(k => k.Name == name);
        var most = kind == EgressKinds.Update ? volume.MaxUpdateBytes : kind.MaxBytes;
        return new DossierMessage(name, whatFor, most, recipient, retention,
            [.. kind.Fields.Select(f => new DossierField(f.Name, f.Words, FieldUse.Always))]);
    }
}
