namespace Lamella.Simulation;

/// <summary>
/// Lets a simulation with differential privacy continue with the scaling that its folder was started with. From the same file, 0.2.0 scales
/// inputs by exact sums, and 0.3.0 leaves bags unscaled.
/// </summary>
internal static class StartedScaling
{
    /// <summary>Gets the study that continues the output folder, and warns of how it scales its inputs.</summary>
    /// <param name="asked">The study's protocol with the scaling that its file asks for.</param>
    public static Study Choose(Study study, StudyProtocol? asked, SimulationOptions options)
    {
        if (asked is not { Plan.Guarantee: not null, NeedsSums: true })
            return study;
        var started = OutputFolder.ReadProtocolHash(options.Output);
        var withSums = asked with { Seeds = study.Protocol.Seeds };
        if (started == ProtocolEncoding.Hash(withSums))
        {
            options.Progress.WriteNote("Warning: the study in this folder scales its inputs by exact sums, which epsilon does not cover. "
                + "For a model without them, choose an empty folder with --out.");
            return study.With(withSums);
        }

        var unscaled = PrivateInputs.WithoutSums(withSums);
        if (started != study.ProtocolSha256 && started == ProtocolEncoding.Hash(unscaled))
        {
            options.Progress.WriteNote("Warning: the study in this folder leaves inputs unscaled, which can leave a model at chance. "
                + "For a model with a scale, choose an empty folder with --out.");
            return study.With(unscaled);
        }

        foreach (var warning in PrivateInputs.ListWarnings(asked))
            options.Progress.WriteNote(warning);
        return study;
    }
}
