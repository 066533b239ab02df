namespace Lamella.Federation;

/// <summary>A question in a ledger.</summary>
/// <param name="Time">When it was asked, milliseconds since 1970 UTC.</param>
/// <param name="Answers">All answers in their order; a hospital's last one counts.</param>
internal sealed record QuestionState(
    string Hash, StudyQuestion Question, string Purpose, string AskedBy, long Time, ImmutableArray<QuestionAnswered> Answers)
{
    /// <summary>Gets the names of the cells of each answer's counts, for programs that read them.</summary>
    public CountLabels Labels => new(Question.Reasons, Question.Outcomes, [.. Question.Predictors.Select(
        ImmutableArray<string> (variable) => [.. variable.Codes.Prepend("missing").Select(cell => $"{variable.Name}: {cell}")])]);

    /// <summary>
    /// Gets when each hospital's last counts first left it, milliseconds since 1970 UTC. A stored answer keeps its first date.
    /// </summary>
    public ImmutableSortedDictionary<string, long> CountedAt { get; init; } =
        ImmutableSortedDictionary.Create<string, long>(StringComparer.Ordinal);

    /// <summary>Gets when each hospital last answered or declined, milliseconds since 1970 UTC.</summary>
    internal ImmutableDictionary<SiteId, long> RepliedAt { get; init; } = [];

    /// <summary>Finds a question by the first digits of its hash, or the newest one with a short name.</summary>
    /// <exception cref="LamellaException">There is no such question.</exception>
    public static QuestionState Find(IReadOnlyCollection<QuestionState> all, string name) =>
        all.Where(asked => asked.Question.Study == name).MaxBy(asked => asked.Time)
        ?? StudyNames.Find(all, name, asked => asked.Question.Study, asked => asked.Hash, null, $"There is no question '{name}'.",
            all.Count == 0 ? "No question has arrived here yet."
                : $"Choose from: {string.Join(", ", all.Select(asked => asked.Question.Study).Distinct())}.");

    public QuestionAnswered? AnswerOf(SiteId site) => Answers.LastOrDefault(answer => answer.Site == site);

    /// <summary>Gets the date of the counts of a hospital that has sent some.</summary>
    public DateTimeOffset DateOf(SiteId site) => DateTimeOffset.FromUnixTimeMilliseconds(CountedAt.GetValueOrDefault(site.Value, Time));

    /// <param name="all">The ledger's questions, to one of which the hospital may have sent the same counts.</param>
    public QuestionState Add(QuestionAnswered answer, long time, IEnumerable<QuestionState> all)
    {
        var answered = this with { Answers = Answers.Add(answer), RepliedAt = RepliedAt.SetItem(answer.Site, time) };
        if (answer.Counts is null)
            return answered;
        var counts = ProtocolEncoding.EncodeText(answer.Counts);
        var repeated = all.Where(other => other.FindCounts(answer.Site) is { } sent && ProtocolEncoding.EncodeText(sent.Counts) == counts)
            .Where(other => other.Question.CountsSameAs(Question));
        var first = repeated.Select(other => other.CountedAt[answer.Site.Value]).Append(time).Min();
        return answered with { CountedAt = CountedAt.SetItem(answer.Site.Value, first) };
    }

    /// <summary>Finds a hospital's last answer with counts, even if it has declined since.</summary>
    public QuestionAnswered? FindCounts(SiteId site) => Answers.LastOrDefault(answer => answer.Site == site && answer.Counts is not null);

    public int CountAnswered() => Answers.DistinctBy(answer => answer.Site).Count();

    public bool Accepts(QuestionAnswered answer) => Question.Names(answer.Site) && answer.Counts?.Fits(Question) is not false;
}

/// <summary>Names the cells of <see cref="QuestionCounts"/>.</summary>
internal sealed record CountLabels(
    ImmutableArray<string> Excluded, ImmutableArray<string> Outcomes, ImmutableArray<ImmutableArray<string>> Values);
