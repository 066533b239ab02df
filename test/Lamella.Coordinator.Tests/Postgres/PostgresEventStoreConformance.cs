namespace Lamella.Coordinator.Tests;

[Collection(PostgresCollection.Name)]
[Trait("Tier", "long")]
public class PostgresEventStoreConformance(PostgresServer server) : EventStoreConformance
{
    protected override EventStoreMedium NewMedium() => new PostgresMedium(server);

    protected override EventStoreMedium NewSmallMedium() => new PostgresMedium(server, isSmall: true);
}
