namespace Lamella.Faults.Tests;

public class DiskOutboxConformance : OutboxConformance
{
    internal override OutboxMedium NewMedium() => new DiskMedium();

    internal override OutboxMedium NewSmallMedium() => new DiskMedium();

    private sealed class DiskMedium : OutboxMedium
    {
        private readonly SimulatedDisk disk = new();

        internal override IOutbox Open()
        {
            disk.Restart();
            return new DiskOutbox(disk);
        }

        public override void Fill() => disk.IsFull = true;

        public override void MakeRoom() => disk.IsFull = false;

        internal override void CrashDuringSave(IReadOnlyList<SignedStatement> statements)
        {
            disk.DiesAt = (0, false);
            Assert.Throws<SimulatedCrash>(() => Open().Save(statements));
            Assert.NotNull(disk.UnfinishedOutbox);
        }

        protected override void Dispose(bool disposing)
        {
        }
    }
}
