namespace Lamella.Faults.Tests;

public class DiskEventStoreConformance : EventStoreConformance
{
    internal override EventStoreMedium NewMedium() => new DiskMedium();

    internal override EventStoreMedium NewSmallMedium() => new DiskMedium();

    private sealed class DiskMedium : EventStoreMedium
    {
        private readonly SimulatedDisk disk = new();

        /// <summary>The process dies in the middle of the append, or when it is durable.</summary>
        public override int CrashPointCount => 2;

        internal override IEventStore Open()
        {
            disk.Restart();
            return new DiskEventStore(disk);
        }

        public override void Fill() => disk.IsFull = true;

        public override void MakeRoom() => disk.IsFull = false;

        public override void CrashDuringAppend(int way, Action append)
        {
            disk.DiesAt = (0, way == 1);
            Assert.Throws<SimulatedCrash>(append);
        }

        protected override void Dispose(bool disposing)
        {
        }
    }
}
