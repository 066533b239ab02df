namespace Lamella.Evidence;

/// <summary>Describes every statement that a site can sign. A test compares the list with the ledger's events and their fields.</summary>
internal static class StatementTexts
{
    private const string Study = "hash of the study's protocol", Run = "run: study, strategy, seed", Round = "number of the round",
        Free = "free text";

    private static readonly ImmutableArray<DossierLine> OfAll =
        [new("site", "name of the site"), new("number", "number of the statement at this site"), new("seen", "last ledger entry that the "
            + "site has received, and its hash")];

    private static readonly ImmutableArray<(string Name, string WhatFor, ImmutableArray<DossierLine> Fields)> Words =
    [
        ("study-approved", "A person at the hospital approves the study, within limits.", Fields(
            ("study", Study), ("purpose", "purpose of the study, as proposed"), ("metrics", "patient metrics that the site may "
                + "send in addition to weights"), ("approver", $"name of the person ({Free})"),
            ("role", $"their role ({Free})"), ("expires", "when the approval expires"),
            ("leastSamples", "minimum number of training patients for an update"),
            ("mostSamples", "maximum number of training patients for an update; a rounded limit if the hospital's "
                + "policy does not share counts"),
            ("cohort", "salted hash of the cohort; it reveals nothing without the salt, which stays at the hospital"),
            ("receivingKey", "public key for other hospitals' own models; it depends on no patient"),
            ("sendsOwnModel", "true if the hospital's own model may leave"))),
        ("study-refused", "A person at the hospital rejects the study.", Fields(("study", Study),
            ("refusedBy", $"name of the person ({Free})"), ("reason", $"the reason, if the hospital gives one ({Free})"))),
        ("change-requested", "A person at the hospital asks for a change to the study, before deciding on it.", Fields(("study", Study),
            ("requestedBy", $"name of the person ({Free})"), ("reason", $"what should change, and why ({Free})"))),
        ("recipient-approved", "A person at the hospital lets a further hospital receive the study's models, to test them. This is a "
            + "later decision of its own.", Fields(("study", Study), ("recipient", "name of that hospital"),
                ("approver", $"name of the person ({Free})"))),
        ("approval-revoked", "A person at the hospital revokes "
            + "its approval of the study.", Fields(("study", Study), ("revokedBy", $"name of the person ({Free})"),
                ("reason", $"the reason, if the hospital gives one ({Free})"))),
        ("data-checked", "The site checked whether the "
            + "hospital's data fit the study.", Fields(("study", Study), ("code", "empty if the data fit, otherwise an error code"),
                ("trainingPatients", "number of training patients"))),
        ("question-answered", "A person at the hospital answers or declines a question about the number of its patients. This is a "
            + "decision of its own, and no part of a study.", Fields(("study", "hash of the question"),
                ("answeredBy", $"name of the person ({Free})"), ("reason", $"the reason, if the hospital declines ({Free})"),
                ("counts", "numbers of patients with noise, and how the slides were extracted"))),
        (TissueReported.Name, "The site says whom its tissue review waits for, so that this person is told.", Fields(("study", Study),
            ("turn", "a pathologist, a data steward, or nobody, because the hospital cannot answer; the reason stays at the hospital"))),
        ("head-seen", "Confirms how much of the ledger the site has received.", Fields()),
        ("mask-key-offered", "The site takes part in an attempt of a masked study, with a new key for its masks.", Fields(
            ("study", Study), ("attempt", "number of the attempt"), ("publicKey", "public half of the key; it depends on no patient"))),
        ("update-submitted", "Identifies the site's update for a round by its hash.", Fields(
            ("run", Run), ("round", Round), ("base", "hash of the model it started from"), ("update", "hash of the update"),
            ("bytes", "size of the update in bytes"),
            ("samples", "number of training patients; under differential privacy with noise, and rounded up"),
            ("firstStep", "number of training steps before this round"),
            ("steps", "number of training steps in this round"), ("loss", "mean training loss"),
            ("holdoutLoss", "loss on the validation set"), ("holdoutSamples", "number of patients in the validation set"),
            ("bytesReceived", "bytes received for the round"))),
        ("work-failed", "The site failed to complete a round, or leaves an attempt. The error message stays at the site.",
            Fields(("run", Run), ("round", Round), ("code", "error code"), ("final", "true if the site will not retry"))),
        ("model-scored", "The site tested a finished model on the hospital's own test patients.", Fields(
            ("run", Run), ("arm", "federated model, or the hospital's own model"),
            ("model", "hash of the model; salted, if the model stays at the hospital"),
            ("patients", "number of test patients; 0 if there are fewer than the smallest cell"),
            ("withheld", "why the metrics are withheld"), ("metrics", "metrics over all test patients, such as AUC, with intervals"))),
        ("own-model-sent", "The site sends the hospital's own model, encrypted for the study's hospitals.", Fields(("run", Run),
            ("file", "hash of the encrypted model, which travels like an update"), ("bytes", "its size in bytes"),
            ("recipients", "the hospitals that can decrypt it, and their public keys"))),
        ("own-models-tested", "The site tested hospitals' own models on this hospital's test patients.", Fields(("run", Run),
            ("figures", "accuracy of each model and of their ensemble, and its difference from the federated model's"))),
        ("tiles-reviewed", "Pathologists at the hospital named the tissue in the parts of slides that decide the model's results. No image "
            + "leaves.", Fields(("run", Run), ("counts", "numbers of tiles by tissue: those that raise and lower results most, and random "
                + "ones, rounded if from fewer patients than the smallest cell; number of patients and readers, how far the "
                + "readers agree, and how far tiles of one patient are alike; how far the model's results change without a kind of tissue: "
                + "mean and standard deviation over at least as many patients, and how well the tissue is recognised"))),
    ];

    /// <summary>Lists every kind of statement, with its fields as this study uses them.</summary>
    public static IReadOnlyList<DossierMessage> Of(DossierSubject subject) =>
    [
        .. Words.Select(kind => new DossierMessage(
            kind.Name, kind.WhatFor, EgressKinds.Statement.MaxBytes, "the coordinator, every site, and everyone who is "
                + "given a copy of the ledger", "without time limit, in the ledger",
            [.. OfAll.Select(f => new DossierField(f.Name, f.Words, FieldUse.Always)),
                .. kind.Fields.Select(f => new DossierField(f.Name, f.Words, Use(subject, kind.Name, f.Name)))])),
    ];

    private static string Use(DossierSubject subject, string statement, string field) =>
        subject.Texts.FindUse(statement, field) ?? GetUsualUse(subject, statement, field);

    private static string GetUsualUse(DossierSubject subject, string statement, string field) => (statement, field) switch
    {
        ("question-answered" or "recipient-approved", _) => FieldUse.NotAsked,
        ("update-submitted", "loss" or "holdoutLoss" or "holdoutSamples") when HeldOutTexts.OnlyTests(subject) => FieldUse.NotAsked,
        ("update-submitted", "loss") => Loss(subject, SiteMetrics.TrainingLoss),
        ("update-submitted", "holdoutLoss" or "holdoutSamples") => Loss(subject, SiteMetrics.HoldoutLoss),
        ("own-model-sent" or "own-models-tested", _) or (_, "receivingKey" or "sendsOwnModel")
            when !OwnModelRules.Applies(subject.Protocol) => FieldUse.NotAsked,
        ("own-model-sent", _) or (_, "sendsOwnModel") =>
            subject.Hospital is { OffersOwnModel: false } ? FieldUse.NotAsked : FieldUse.IfChosen,
        ("model-scored" or "own-models-tested", _) => Figure(subject, SiteMetrics.TestMetrics),
        ("tiles-reviewed", _) => Figure(subject, SiteMetrics.TileCounts),
        ("data-checked", "trainingPatients") =>
            subject.Hospital is { } own ? own.Policy.SharesPatientCounts ? FieldUse.Always : FieldUse.BlockedByPolicy : FieldUse.ByPolicy,
        _ => FieldUse.Always,
    };

    private static string Loss(DossierSubject subject, string metric) => Figure(subject, metric) switch
    {
        FieldUse.Requested => FieldUse.Masked,
        var use => use,
    };

    /// <summary>Says when a field leaves that needs a metric.</summary>
    private static string Figure(DossierSubject subject, string metric) =>
        !subject.Metrics.Contains(metric) ? FieldUse.NotAsked
        : subject.Hospital is { } own && !own.Policy.Metrics.Contains(metric) ? FieldUse.BlockedByPolicy
        : FieldUse.Requested;

    private static ImmutableArray<DossierLine> Fields(params (string Name, string Words)[] fields) =>
        [.. fields.Select(f => new DossierLine(f.Name, f.Words))];
}
