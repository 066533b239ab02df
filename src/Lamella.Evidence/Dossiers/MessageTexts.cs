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
        ("contacts", "Names the staff who are told when a study waits.", Coordinator, "until the hospital changes them; not in the ledger"),
        ("request", "Requests a file of a round in which the site takes part.", Coordinator, NotKept),
        ("statement", "Puts something on record with the hospital's signature. Every kind is listed below.",
            "the coordinator; through the ledger also every site and everyone who is given a copy", "without time limit, in the ledger"),
    ];

    public static IReadOnlyList<DossierMessage> Of(DossierSubject subject, StudyTraffic volume)
    {
        var messages = Words.Select(kind => Describe(kind.Name, kind.WhatFor, kind.Recipient, kind.Retention));
        return [.. messages, DescribeUpdate(subject) with { MostBytes = volume.MaxUpdateBytes }];
    }

    /// <summary>Lists the files that the dossier's hospitals send.</summary>
    public static IEnumerable<DossierRelease> ListReleases(DossierSubject subject)
    {
        var all = ListAllReleases(subject);
        if (!HeldOutTexts.OnlyTests(subject))
            return all;
        return all.Select(release => release with { Masked = !HeldOutTexts.IsAlone(subject) });
    }

    private static IEnumerable<DossierRelease> ListAllReleases(DossierSubject subject) =>
        from method in subject.Protocol.Plan.Methods
        from release in method.Releases
        where release.Kind == RoundKind.Tally || !HeldOutTexts.OnlyTests(subject)
        let what = subject.Texts.NameRelease(method, release.Kind)
        let runs = release.Kind == RoundKind.Tally ? 1 : method.TrainedRuns
        select new DossierRelease(method.Name, NameOf(release.Kind), what, runs * release.Count, release.Bytes,
            subject.Protocol.Plan.Sum.HidesHospitals,
            release.Protection switch
            {
                _ when release.Kind == RoundKind.Tally => subject.Texts.TallyProtection,
                Protection.Perturbation => "perturbed, without a guarantee",
                Protection.DifferentialPrivacy => "differential privacy",
                Protection.None => "no noise",
                _ => throw new NotSupportedException($"A dossier cannot describe the protection {release.Protection}."),
            });

    private static DossierMessage DescribeUpdate(DossierSubject subject)
    {
        var update = HeldOutTexts.OnlyTests(subject) ? HeldOutTexts.DescribeUpdate(subject) : subject.Texts.DescribeUpdate();
        var retention = $"at the coordinator: {RetentionTexts.DescribeUpdates(subject)}";
        var message = Describe(EgressKinds.Update.Name, update.WhatFor, update.Recipient, retention);
        if (update.Content is not { } content)
            return message;
        var fields = message.Fields.Select(field => field.Name == "data" ? field with { Words = content } : field);
        return message with { Fields = [.. fields] };
    }

    private static string NameOf(RoundKind kind) => kind.ToString().ToLowerInvariant();

    private static DossierMessage Describe(string name, string whatFor, string recipient, string retention)
    {
        var kind = EgressKinds.All.Single(k => k.Name == name);
        var fields = kind.Fields.Select(f => new DossierField(f.Name, f.Words, FieldUse.Always));
        return new DossierMessage(name, whatFor, kind.MaxBytes, recipient, retention, [.. fields]);
    }
}
