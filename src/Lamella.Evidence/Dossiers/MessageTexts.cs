namespace Lamella.Evidence;

/// <summary>Describes every kind of message that leaves a hospital. A test compares the list with the declared kinds.</summary>
internal static class MessageTexts
{
    /// <summary>Says when messages reach the hospital's log.</summary>
    public const string Logging = "The site writes updates and signed statements to its log before sending them. Status messages and "
        + "requests for files, which contain nothing about patients, are counted and written later.";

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
        var update = DescribeUpdate(subject.Protocol, DescribeUpdateRetention(subject));
        if (subject.Protocol.Plan.CoversAll)
            update.WhatFor = "Sends one round's sums for the fit or the report. Each patient's part is bounded, and the site adds noise.";
        if (HeldOutTexts.OnlyTallies(subject))
        {
            var protection = HeldOutTexts.IsAlone(subject) ? "noise. All members can read them" : "noise and masks";
            update.WhatFor = $"Sends counts and sums over the tested patients, with {protection}. It changes no model.";
            update.Recipient = HeldOutTexts.IsAlone(subject)
                ? "the coordinator; the totals reach all members through the ledger"
                : "the coordinator and the study's other hospitals";
        }
        else if (subject.Protocol.Plan.HasFullTally && subject.Protocol.MainSites.Length < subject.Protocol.Sites.Length)
        {
            update.Recipient += "; for the totals also the hospitals that only test";
        }

        return [.. Words.Append(update).Select(w => Of(w.Name, w.WhatFor, w.Recipient, w.Retention, volume, subject))];
    }

    /// <summary>Lists the files that the dossier's hospitals send.</summary>
    public static IEnumerable<DossierRelease> ListReleases(DossierSubject subject)
    {
        var all = ListReleases(subject.Protocol.Plan);
        if (!HeldOutTexts.OnlyTallies(subject))
            return subject.Protocol.IsEvaluation ? [] : all;
        var tallies = all.Where(release => release.Round == NameOf(RoundKind.Tally));
        return tallies.Select(release => release with { Masked = !HeldOutTexts.IsAlone(subject) });
    }

    /// <summary>Lists the files of the plan.</summary>
    public static IEnumerable<DossierRelease> ListReleases(TrainingPlan plan) =>
        from method in plan.Methods
        from release in method.Releases
        select new DossierRelease(method.Name, NameOf(release.Kind), release.Kind switch
        {
            RoundKind.Preparation => "sums that scale the inputs",
            RoundKind.Counting => method.Tally is null ? "counts of codes, and sums for the table of patients" : "counts of codes",
            RoundKind.Tally when plan.CoversAll => "bounded sums for the model's accuracy",
            RoundKind.Training when plan.CoversAll => "bounded sums over all training patients",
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
    public static string DescribeUpdateRetention(DossierSubject subject)
    {
        const string UntilNext = "until the next round is recorded at the latest, then deleted";
        if (!subject.Protocol.Plan.Sum.IsMasked)
            return "until the round is recorded, then deleted";
        return HeldOutTexts.IsAlone(subject) ? $"{UntilNext}; the totals stay in the ledger" : $"masked, {UntilNext}";
    }

    private static (string Name, string WhatFor, string Recipient, string Retention) DescribeUpdate(StudyProtocol protocol, string kept) =>
    (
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
        $"at the coordinator: {kept}");

    private static string NameOf(RoundKind kind) => kind.ToString().ToLowerInvariant();

    private static DossierMessage Of(string name, string whatFor, string recipient, string retention, StudyTraffic volume,
        DossierSubject subject)
    {
        var kind = EgressKinds.All.Single(k => k.Name == name);
        var most = kind == EgressKinds.Update ? volume.MaxUpdateBytes : kind.MaxBytes;
        var fields = kind.Fields.Select(f => new DossierField(f.Name, f.Words, FieldUse.Always));
        if (kind == EgressKinds.Update && (HeldOutTexts.OnlyTallies(subject) || subject.Protocol.Plan.CoversAll))
            fields = fields.Select(f => f.Name == "data" ? new DossierField(f.Name, "counts and sums, with noise", FieldUse.Always) : f);
        return new DossierMessage(name, whatFor, most, recipient, retention, [.. fields]);
    }
}
