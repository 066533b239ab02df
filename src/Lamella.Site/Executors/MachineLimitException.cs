namespace Lamella.Site;

/// <summary>The error for a worker that a limit of the machine has ended.</summary>
internal sealed class MachineLimitException(MachineLimit limit)
    : LamellaException(ErrorCodes.WorkerDied, $"The worker did not answer: {limit.Cause}.", limit.Remedy);
