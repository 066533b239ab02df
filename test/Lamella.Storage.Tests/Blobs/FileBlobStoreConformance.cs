namespace Lamella.Storage.Tests;

public class FileBlobStoreConformance : BlobStoreConformance
{
    internal override BlobStoreMedium NewMedium() => new FileBlobMedium();

    internal override BlobStoreMedium NewSmallMedium() => new FileBlobMedium(new SmallDisk(kilobytes: 4096));
}
