namespace Lamella.Worker;

/// <summary>Collects an attack's guesses of outcomes. Each outcome counts the same, however few patients have it.</summary>
internal sealed class OutcomeGuesses
{
    private readonly List<(bool IsMember, int Outcome, bool IsRight)> guesses = [];

    /// <summary>Lists what an attacker must guess: the class, the event, or a number's side of the mean.</summary>
    public static int[] ListClasses(TaskSpec task, IReadOnlyList<Example> patients)
    {
        if (task.Outputs > 1)
            return [.. patients.Select(patient => (int)patient.Outcome.Value)];
        var cut = task is RegressionTask ? patients.Average(patient => patient.Outcome.Value) : 0;
        return [.. patients.Select(patient => Convert.ToInt32(patient.Outcome.Value > cut))];
    }

    /// <summary>Gets the evidence for each class. A single output speaks for the upper of two.</summary>
    public static double[] SpreadOverClasses(double[] byOutput) => byOutput.Length > 1 ? byOutput : [-byOutput[0], byOutput[0]];

    public void Add(int guess, int outcome, bool isMember) => guesses.Add((isMember, outcome, guess == outcome));

    public OutcomeRisk ToRisk() => new(GetPercentRight(isMember: true), GetPercentRight(isMember: false));

    /// <summary>Gets the same, but outsiders never score below blind guessing, which is always open to an attacker.</summary>
    public OutcomeRisk ToRiskAboveChance(int outputs)
    {
        var risk = ToRisk();
        var guessing = 100 / Math.Max(2, outputs);
        return risk with { OfOthers = Math.Max(risk.OfOthers, guessing) };
    }

    private int GetPercentRight(bool isMember) => (int)Math.Round(100 * guesses.Where(g => g.IsMember == isMember)
        .GroupBy(g => g.Outcome).Average(outcome => outcome.Average(g => g.IsRight ? 1 : 0)));
}
