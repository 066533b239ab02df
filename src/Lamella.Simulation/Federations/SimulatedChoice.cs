namespace Lamella.Simulation;

/// <summary>
/// Makes the <see cref="PrimaryChoice"/> for a simulated study with several models, which train in turn, each with a ledger of its own.
/// A model that leads so far stops before its exact tables of outcomes, and resumes when the later ones have their figures.
/// </summary>
internal sealed class SimulatedChoice(StudyProtocol protocol)
{
    private readonly Dictionary<string, double?> losses = [];

    /// <summary>Gets the choice among rivals; null while a figure is missing.</summary>
    private string? Chosen => protocol.ListCandidates().All(losses.ContainsKey) ? Leader : null;

    private string Leader => protocol.ChoosePrimary(losses.GetValueOrDefault);

    /// <summary>Records the figure of a run that has ended, or needs the choice.</summary>
    public void Record(FederationState state, RunId run)
    {
        if (PrimaryChoice.HasRivals(protocol, run.Strategy) && !losses.ContainsKey(run.Strategy))
            losses[run.Strategy] = PrimaryChoice.ReadLoss(state, state.StudyOf(run), run.Strategy);
    }

    /// <summary>Decides whether a run that needs the choice is that of the primary model; null if it must wait.</summary>
    public bool? Decide(FederationState state, RunId run)
    {
        Record(state, run);
        var model = run.Strategy;
        if (Chosen is not null || !PrimaryChoice.HasRivals(protocol, model))
            return PrimaryChoice.IsPrimary(protocol, model, Chosen);

        // A model that does not beat an earlier one has lost, whatever follows.
        return Leader == model ? null : false;
    }
}
