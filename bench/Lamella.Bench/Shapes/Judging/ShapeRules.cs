namespace Lamella.Bench;

/// <summary>The rules for a single study. <see cref="FalseClaims"/> and <see cref="MeanError"/> judge a whole run.</summary>
internal static class ShapeRules
{
    public const string Unreadable = "The output is unreadable";

    private static readonly IShapeRule[] All =
    [
        new NoCrashRule(), new RemedyRule(), new ReportRule(), new HeadlineRule(), new FigureRule(), new CountRule(), new SplitRule(),
        new DifferenceRule(), new RangeRule(), new SameAnswerRule(), new FindingsRule(), new ModelUseRule(), new EgressRule(),
        new CurveRule(), new SlideRule(), new ExactRule(), new InventoryRule(), new SummaryRule(), new MethodsRule(),
    ];

    public static List<RuleBreach> Judge(StudyTrail trail)
    {
        var breaches = new List<RuleBreach>();
        foreach (var rule in All)
        {
            var name = rule.GetType().Name;
            try
            {
                breaches.AddRange(rule.Judge(trail).Distinct().Select(message => new RuleBreach(name, message)));
            }
            catch (Exception fault)
            {
                breaches.Add(new RuleBreach(name, $"{Unreadable}: {fault.Message}"));
            }
        }

        return breaches;
    }
}
