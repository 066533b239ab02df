namespace Lamella.Evidence;

/// <summary>What GDPR Articles 30 and 35 ask for, where the dossier answers it, and what the controller must add.</summary>
internal static class ArticleTexts
{
    public static IReadOnlyList<DossierArticle> All { get; } =
    [
        new("30(1)(a)", "controller, representative, data protection officer", ["sites"], "names and contact details; who is controller, "
            + "joint controller or processor"),
        new("30(1)(b)", "purposes", ["study"], "the legal basis, on the second page"),
        new("30(1)(c)", "categories of people and of data", ["data"], ""),
        new("30(1)(d)", "categories of recipients", ["messages", "statements", "sites"],
            "who runs the coordinator, and under which contract"),
        new("30(1)(e)", "transfers to third countries", ["sites"], "the countries of the coordinator and the sites"),
        new("30(1)(f)", "time limits for erasure", ["retention"], "time limits for everything listed as kept without limit"),
        new("30(1)(g)", "technical and organisational measures", ["protections"], "the hospital's own measures outside the program"),
        new("35(7)(a)", "description of the processing and its purposes", ["study", "data", "messages", "statements", "volume"], ""),
        new("35(7)(b)", "necessity and proportionality", ["data", "volume"], "why these data, and why not fewer"),
        new("35(7)(c)", "risks to rights and freedoms", ["coordinator", "risks"], "how likely and how severe they are for these patients"),
        new("35(7)(d)", "measures against them", ["protections", "hospital"], "what the hospital decides about the remaining risks"),
    ];
}
