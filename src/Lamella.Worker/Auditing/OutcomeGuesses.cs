namespace Lamella.Worker;

/// <summary>Collects an attack's guesses of outcomes. Each outcome counts the same, however few patients have it.</summary>
internal sealed class OutcomeGuesses
{
    private readonly List<(bool IsMember, int Outcome, bool IsRight)> guesses = [];

    public void Add(int guess, int outcome, bool isMember) => guesses.Add((isMember, outcome, guess == outcome));

    public OutcomeRisk ToRisk() => new(GetPercentRight(isMember: true), GetPercentRight(isMember: false));

    private int GetPercentRight(bool isMember) => (int)Math.Round(100 * guesses.Where(g => g.IsMember == isMember)
        .GroupBy(g => g.Outcome).Average(outcome => outcome.Average(g => g.IsRight ? 1 : 0)));
}
