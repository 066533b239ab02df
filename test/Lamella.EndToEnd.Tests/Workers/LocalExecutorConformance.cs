namespace Lamella.EndToEnd.Tests;

[Collection(nameof(WholeProcess))]
public class LocalExecutorConformance : ExecutorConformance
{
    internal override ExecutorMedium NewMedium() => new WorkerSite();
}
