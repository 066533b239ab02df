namespace Lamella.Evidence;

/// <summary>The unit in which a report gives times. Days and weeks become months or years, as far as the usual follow-up allows.</summary>
/// <param name="Name">Empty if the protocol states none.</param>
/// <param name="Length">Its length in the table's unit.</param>
/// <param name="Variable">The time's name in the dictionary.</param>
internal sealed record TimeUnit(string Name, double Length, string Variable)
{
    public const string Months = "months";

    /// <summary>Drafted times and the end of a follow-up are multiples of 365 days.</summary>
    private const double Year = 365;

    private const double MinDaysForMonths = 90, MinDaysForYears = 1000;

    /// <summary>Gets the title of an axis of time.</summary>
    public string Title => $"Time ({(Name.Length > 0 ? Name : Variable)})";

    public static TimeUnit Of(StudyProtocol protocol)
    {
        var time = TallyPlan.ScaleOf(protocol);
        var words = new StudyWords(protocol);
        var stated = new TimeUnit(words.UnitOf(time.Name), Length: 1, words.LabelOf(time.Name));
        var days = stated.Name.ToLowerInvariant() switch
        {
            "d" or "day" or "days" => 1,
            "wk" or "week" or "weeks" => 7,
            _ => 0,
        };
        return (days * (time.Typical + time.Spread)) switch
        {
            >= MinDaysForYears => stated with { Name = "years", Length = Year / days },
            >= MinDaysForMonths => stated with { Name = Months, Length = Year / 12 / days },
            _ => stated,
        };
    }

    /// <summary>Formats a time of the table in this unit, without naming it.</summary>
    public string Format(double time) => ReportFormat.Time(time / Length);

    public string Describe(double time) => Name.Length > 0 ? $"{Format(time)} {Name}" : $"{Format(time)}, in the unit of {Variable}";

    /// <summary>Gives a time that the protocol has fixed, such as "1 year".</summary>
    public string State(double time)
    {
        var number = (time / Length).ToString(Length == 1 ? "#,0.###" : "#,0.#");
        return Name.Length > 0 ? $"{number} {(number == "1" ? Name.TrimEnd('s') : Name)}" : $"{Variable} = {number}";
    }
}
