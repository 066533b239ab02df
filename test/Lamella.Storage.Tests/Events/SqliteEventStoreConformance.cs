namespace Lamella.Storage.Tests;

public class SqliteEventStoreConformance : EventStoreConformance
{
    internal override EventStoreMedium NewMedium() => new SqliteMedium();

    internal override EventStoreMedium NewSmallMedium() => new SqliteMedium(new SmallDisk(kilobytes: 8192));
}
