namespace Lamella.Evidence;

/// <summary>Builds the dossier's page: one self-contained file without scripts, laid out for A4.</summary>
internal static class DossierPage
{
    private static readonly Dictionary<string, string> States =
        new() { ["on"] = "on", ["off"] = "off", ["none"] = "not available", ["hospital"] = "hospital decides" };

    private static readonly (string Id, string Title)[] Contents =
    [
        ("study", "Study and purpose"), ("coordinator", "What the coordinator sees"), ("data", "Data and people"),
        ("messages", "What leaves a hospital"),
        ("statements", "What a hospital signs"), ("volume", "Amount of data"), ("sites", "Hospitals"), ("protections", "Protections"),
        ("retention", "How long it is kept"),
        ("risks", "Remaining risks"), ("hospital", "This hospital's terms"), ("articles", "Articles 30 and 35"),
    ];

    public static XElement Of(StudyDossier dossier) => El(
        "html",
        At("lang", "en"),
        Head($"Data protection dossier: {dossier.Study.Title}", DossierStyle.Css),
        El(
            "body",
            Header(dossier),
            El(
                "main",
                SummaryPages.Of(dossier),
                El("nav", At("aria-label", "Contents"), Contents.Where(c => c.Id != "hospital" || dossier.Hospital is not null)
                    .Select(c => El("a", At("href", "#" + c.Id), c.Title))),
                Study(dossier.Study),
                Part("coordinator", El("p", Class("seen"), dossier.CoordinatorSees)),
                Data(dossier),
                Part("messages", El("p", "Nothing else leaves the hospital. No message is sent above its size limit. "
                    + MessageTexts.Logging), Releases(dossier.Releases), Spending(dossier.Spending), Messages(dossier.Messages)),
                Statements(dossier.Statements),
                Volume(dossier.Volume),
                Part("sites", Table("Hospitals in the protocol.", ["Site", "Name", "Role"],
                    dossier.Sites.Select(s => (object?[])[s.Id, s.Name.Length > 0 ? s.Name : "\u2013", s.Role]))),
                Part("protections", Table("Protections and their state in this study.", ["Protection", "State", "What it is"],
                    dossier.Protections.Select(p => (object?[])[p.Name, Badge(p.State), p.Words]))),
                Part("retention", Table("What is kept, where, and how long.", ["What", "Where", "How long"],
                    dossier.Retention.Select(r => (object?[])[r.What, r.Where, r.Limit]))),
                Part("risks", El("dl", Class("risks"), dossier.Risks.Select(r => El("div", El("dt", r.Name), El("dd", r.Words))))),
                dossier.Hospital is { } hospital ? Hospital(hospital) : null,
                Articles(dossier)),
            El("footer", El("p", $"Lamella data protection dossier, {dossier.Study.Name}, {dossier.Study.Written}. Not legal advice."))));

    private static XElement Header(StudyDossier dossier) => El(
        "header",
        El("p", Class("kicker"), $"Data protection dossier \u00B7 {dossier.Hospital?.Site ?? dossier.Study.Name}"),
        El("h1", dossier.Study.Title),
        El("p", Class("byline"), $"{dossier.Study.Standing} \u00B7 {dossier.Study.Written}"));

    private static XElement Study(DossierStudy study) => Part(
        "study",
        Facts("The study at a glance.", [
            ("Purpose", study.Purpose), ("Question", study.Question.Length > 0 ? study.Question : "\u2013"),
            ("Proposed by", study.ProposedBy), ("Status", study.Standing),
            ("Short name", study.Name), ("Protocol (SHA-256)", study.Sha256)]),
        El("p", Class("small"), "The hash identifies the protocol: a hospital approves exactly this text. A protocol "
            + "contains no program code."));

    private static XElement Data(StudyDossier dossier) => Part(
        "data",
        Table("Categories of data that the study reads at a hospital.", ["Data", "What it is", "Used for", "Where it stays"],
            dossier.Data.Select(d => (object?[])[d.Name, d.Meaning, d.Use, d.Place])),
        Table("Categories of people.", ["People", "Details"], dossier.People.Select(p => (object?[])[p.Name, p.Words])));

    private static XElement Messages(IEnumerable<DossierMessage> messages) => Wide(Table(
        "Every kind of message, with all its fields.",
        ["Kind", "Purpose and content", "Maximum size", "Recipient", "Kept"],
        messages.Select(
            m => (object?[])[m.Name, Said(m, m.Fields), El("td", Class("figure"), Bytes(m.MostBytes)), m.Recipient, m.Retention])));

    /// <summary>Lists fields that all statements share only once.</summary>
    private static XElement Statements(IReadOnlyList<DossierMessage> statements)
    {
        var (first, common) = (statements[0],
            statements.Skip(1).Aggregate(statements[0].Fields.AsEnumerable(), (all, s) => all.Where(s.Fields.Contains)).ToList());
        return Part(
            "statements",
            El(
                "p",
                $"A message of the kind statement contains one of these, signed with the site\u2019s key. Recipients: {first.Recipient}. "
                + $"Kept: {first.Retention}. Maximum size: {Bytes(first.MostBytes)}."),
            Wide(Table(
                "Every kind of statement, with all its fields.",
                ["Kind", "Purpose and content"],
                [
                    ["all statements", El("td", Fields(common))],
                    .. statements.Select(s => (object?[])[s.Name, Said(s, s.Fields.Where(f => !common.Contains(f)))]),
                ])));
    }

    private static XElement Said(DossierMessage message, IEnumerable<DossierField> fields) => El("td", message.WhatFor, Fields(fields));

    private static XElement Fields(IEnumerable<DossierField> fields) => El("ul", Class("fields"), fields.Select(Field));

    private static XElement Wide(XElement table)
    {
        table.SetAttributeValue("class", "table wide");
        return table;
    }

    private static XElement Field(DossierField field) => El(
        "li", El("code", field.Name), $" {field.Words}",
        field.InThisStudy == FieldUse.Always ? null : El("span", Class("use"), $" \u2013 {field.InThisStudy}"));

    /// <summary>Each cell can be read without its heading, which a narrow page leaves out.</summary>
    private static XElement? Releases(IReadOnlyList<DossierRelease> releases) => releases.Count == 0 ? null : Table(
        "The files that a hospital sends in rounds. A run may end early, a new attempt repeats rounds, and a file may be sent again.",
        ["Model", "What", "How much", "Protection"],
        releases.Select(r => (object?[])[r.Model, r.What,
            $"{Number(r.Files)} {(r.Files == 1 ? "file" : "files")} of {Bytes(r.MostBytes)}",
            $"{(r.Masked ? "masked" : "not masked")}; {r.Protection}"]));

    private static XElement? Spending(IReadOnlyList<DossierShare>? shares)
    {
        if (shares is null)
            return null;
        var total = new DossierShare("The whole study", shares.Sum(share => share.Training), shares.Sum(share => share.HeldOut));
        return Table(
            "How epsilon is spent. The shares are of a training patient\u2019s privacy cost (\u03BC\u00B2), whose total gives the "
                + "study\u2019s epsilon.",
            ["Sums", "Share"],
            shares.Append(total).Select(share => (object?[])[share.What, Describe(share)]));

        static string Describe(DossierShare share) =>
            $"{100 * share.Training:0.0} %" + (share.HeldOut > 0 ? $"; {100 * share.HeldOut:0.0} % for a patient who is only tested" : "");
    }

    private static XElement Volume(DossierVolume volume) => Part(
        "volume",
        Facts("The most that any one hospital sends and receives in weights and sums. The ledger and the requests are not included; "
            + "with a small model they are larger than the updates. After an interruption, a file may travel again.", [
            ("Model weights exchanged", Number(volume.Parameters)), ("Largest update (weights or sums)", Bytes(volume.LongestUpdate)),
            ("Updates", Number(volume.Updates)),
            ("Weights and sums sent", DescribeAmount(volume.BytesUp, volume.BytesUpInAllAttempts, volume.Attempts)),
            ("Weights and sums received", DescribeAmount(volume.BytesDown, volume.BytesDownInAllAttempts, volume.Attempts)),
            .. (volume.Models ?? []).Select(m => ($"Sent for model \u201C{m.Name}\u201D", m.Words))]));

    private static string DescribeAmount(long inOne, long inAll, int attempts) => attempts == 1
        ? Bytes(inOne)
        : $"{Bytes(inOne)} in one attempt; {Bytes(inAll)} in the {attempts} attempts that one approval covers";

    private static XElement Hospital(DossierTerms hospital) => Part(
        "hospital",
        Facts($"Terms of {hospital.Site}. Only this hospital\u2019s dossier contains them.", [
            ("Coordinator", hospital.Coordinator), ("Cohort", hospital.Cohort), ("Patients", hospital.Patients),
            ("Review (approve with this hash)", hospital.Review),
            ("Status", hospital.Stand), ("Worker", hospital.Worker)]),
        Table("What the hospital\u2019s policy allows. It "
            + "forbids everything else.", ["Key", "Value"], hospital.Policy.Select(p => (object?[])[p.Name, p.Words])));

    private static XElement Articles(StudyDossier dossier) => Part(
        "articles",
        El("p", "Where this dossier answers each article, and what the controller must add."),
        Table(
            "General Data Protection Regulation, Articles 30 and 35.",
            ["Article", "Asks for", "Here", "To add"],
            dossier.Articles.Select(a => (object?[])[a.Article, a.Asks, Links(dossier, a), a.ToAdd.Length > 0 ? a.ToAdd : "\u2013"])));

    private static XElement Links(StudyDossier dossier, DossierArticle article) => El(
        "td",
        article.Sections.Where(s => s != "hospital" || dossier.Hospital is not null)
            .SelectMany((s, i) => new object?[] { i > 0 ? ", " : null, El("a", At("href", "#" + s), TitleOf(s)) }));

    private static XElement Part(string id, params object?[] content) => Section(id, TitleOf(id), content);

    private static string TitleOf(string id) => Contents.Single(c => c.Id == id).Title;

    public static XElement Facts(string caption, IEnumerable<(string Name, string Value)> facts)
    {
        var table = Table(caption, ["", ""], facts.Select(f => (object?[])[f.Name, f.Value]));
        table.Descendants("thead").Remove();
        table.SetAttributeValue("class", "table facts");
        return table;
    }

    private static XElement Badge(string state) => El("span", Class($"badge {state}"), States[state]);

    private static string Bytes(long bytes) => Readable.Bytes(bytes);

    private static string Number(long number) => number.ToString("N0");
}
