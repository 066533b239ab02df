namespace Lamella.Coordinator.Tests;

[Collection(PostgresCollection.Name)]
[Trait("Tier", "long")]
public class PostgresEventStoreConformance(PostgresServer server) : EventStoreConformance
{
    internal override EventStoreMedium NewMedium() => new PostgresMedium(server);

    internal override EventStoreMedium NewSmallMedium() => new PostgresMedium(server, isSmall: true);
}
