using static Lamella.Bench.UntidyWay;

namespace Lamella.Bench;

/// <summary>The spellings of a made-up table's outcome.</summary>
/// <param name="Positive">The spellings of the positive class, or of the event.</param>
internal sealed record OutcomeWords(string[] Positive, string[] Negative)
{
    private static readonly string[] ClassLanguages =
        ["ja:nein", "oui:non", "s\u00ed:no", "sim:n\u00e3o", "1:0", "TRUE:FALSE", "positiv:negativ", "positivo:negativo", "+:-"];

    private static readonly string[] ClassSpellings =
        ["yes,Yes,Y,y,YES:no,No,N,n,no.", "positive,pos,Pos.,+,positiv:negative,neg,NEG,-,negativ", "yes,1,ja:no,0,nein"];

    private static readonly string[] EventLanguages =
        ["dead:alive", "verstorben:lebt", "d\u00e9c\u00e9d\u00e9:vivant", "fallecido:vivo", "yes:no", "1:DECEASED;0:LIVING"];

    private static readonly string[] EventSpellings = ["dead,Dead,deceased,died:alive,Alive,living", "1,yes,Y:0,no,N", "Dead,D:Alive,A"];

    public static OutcomeWords Choose(UntidyPlan plan)
    {
        var chance = new UntidyChance(plan.Seed, "words");
        var isBinary = plan.Kind.Task == CohortTask.Binary;
        if (plan.Has(OutcomeLanguage))
            return Parse(chance.Pick(isBinary ? ClassLanguages : EventLanguages));
        if (plan.Has(OutcomeSpellings))
            return Parse(chance.Pick(isBinary ? ClassSpellings : EventSpellings));
        if (plan.HasAny(StatedEvent, ReversedEvent, ReversedEventAlone, ReversedClasses))
            return Parse("0:1");
        if (plan.HasAny(ShiftedEvent, ShiftedClasses))
            return Parse("2:1");

        // A second table has the words of the model's study. It may or may not share unusual numbers.
        var hasUsualCodes = plan.Has(StudyWithOtherCodes) && chance.OneIn(2);
        if (plan.Study is { } study && !hasUsualCodes)
            return Choose(study);
        return Parse(isBinary ? "yes:no" : "1:0");
    }

    /// <summary>A colon stands between the two classes, or a semicolon if the words contain colons.</summary>
    private static OutcomeWords Parse(string words)
    {
        var classes = words.Split(words.Contains(';') ? ';' : ':');
        return new OutcomeWords(classes[0].Split(','), classes[1].Split(','));
    }
}
