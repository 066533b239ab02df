namespace Lamella.Cli;

/// <summary>Prints what an inventory has understood, and its warnings.</summary>
internal static class InventoryWriter
{
    /// <param name="file">Where the whole list is; null if it is not written.</param>
    /// <inheritdoc cref="InventoryDoubt.DescribeRemedy" path="/param"/>
    public static void Write(Inventory inventory, string? file, bool hasMap, TextWriter output)
    {
        foreach (var line in new InventorySummary(inventory).ListLines(file))
            output.WriteLine(line);
        foreach (var warning in inventory.ListWarnings(hasMap))
            output.WriteLine(EventDescriber.PlainLines($"Warning: {warning}"));
    }
}
