using System.Collections.Frozen;

namespace Lamella.Storage;

/// <summary>The file extensions by which the worker finds slides, and the site notices new ones.</summary>
internal static class SlideEndings
{
    public static FrozenSet<string> All { get; } = FrozenSet.ToFrozenSet(
        [
            ".svs", ".tif", ".tiff", ".btf", ".tf2", ".tf8", ".ndpi", ".mrxs", ".scn", ".bif", ".vms", ".vmu", ".svslide", ".czi", ".dcm",
            ".png", ".jpg", ".jpeg",
        ], StringComparer.OrdinalIgnoreCase);
}
