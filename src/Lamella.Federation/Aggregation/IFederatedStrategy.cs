namespace Lamella.Federation;

/// <summary>
/// A federated strategy. At the site it corrects training and names what is sent beside the delta; at the coordinator it turns the weighted
/// means into the next model. It works on plain vectors of the shared parameters [P], without a tensor engine, and has no state of its own:
/// the hosts store the named vectors. Every update is a delta, y - x.
/// </summary>
internal interface IFederatedStrategy
{
    StrategySpec Spec { get; }

    /// <summary>
    /// Gets the number of vectors [P] that the coordinator stores between rounds; they start at <see cref="InitialServerState"/>.
    /// </summary>
    int ServerStateVectors => 0;

    /// <summary>Gets the initial value of server state vector <paramref name="index"/>.</summary>
    double InitialServerState(int index) => 0;

    /// <summary>
    /// Gets whether there is a control variate: sites store their last round's mean gradient [P], receive the server's first vector with
    /// the model, and send the change.
    /// </summary>
    bool HasControl => false;

    /// <summary>Gets whether a site sends the gradient over all of its patients, instead of training.</summary>
    bool SendsGradient => false;

    /// <summary>Gets the correction of local training; runs at the site before training.</summary>
    /// <param name="model">The round's base model [P].</param>
    /// <param name="serverControl">The server's control [P]; empty without control.</param>
    /// <param name="siteControl">The site's control [P]; empty without control.</param>
    LocalCorrection Correct(ReadOnlyMemory<float> model, ReadOnlySpan<float> serverControl, ReadOnlySpan<float> siteControl) =>
        LocalCorrection.None;

    /// <summary>Gets the weight of a site in the means. The site multiplies its update by it, since masks hide single updates.</summary>
    /// <param name="patients">Its training patients.</param>
    double Weigh(long patients) => patients;

    /// <summary>Computes the next model at the coordinator, for any slice of the vectors. By default it adds the mean delta.</summary>
    /// <param name="model">Base model x.</param>
    /// <param name="meanDelta">Weighted mean of the deltas.</param>
    /// <param name="controlChange">Weighted mean of the control changes; empty without control.</param>
    /// <param name="state">Server state vectors, updated in place.</param>
    void Apply(ReadOnlySpan<float> model, ReadOnlySpan<double> meanDelta, ReadOnlySpan<double> controlChange,
        ReadOnlySpan<Memory<float>> state, Span<float> next) =>
        ServerStep.Add(model, meanDelta, 1.0, next);
}
