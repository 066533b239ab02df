namespace Lamella.Worker;

/// <summary>Collects an attack's scores of members and of held-out patients; a higher score means "took part".</summary>
internal sealed class MemberScores
{
    private readonly List<double> members = [], others = [];

    public void Add(double score, bool isMember) => (isMember ? members : others).Add(double.IsNaN(score) ? 0 : score);

    /// <summary>Gets the percentage of members above the score that raises <see cref="PrivacyAccountant.FalseAlarms"/>.</summary>
    public int GetPercentFound()
    {
        var alarms = PrivacyAccountant.FalseAlarms * others.Count;
        var threshold = others.OrderDescending().ElementAt((int)alarms);

        // Patients with equal rows have equal scores. Among those at the threshold the attacker guesses.
        var guessed = (alarms - others.Count(s => s > threshold)) / others.Count(s => s == threshold);
        return (int)Math.Round(100 * (members.Count(s => s > threshold) + (guessed * members.Count(s => s == threshold))) / members.Count);
    }
}
