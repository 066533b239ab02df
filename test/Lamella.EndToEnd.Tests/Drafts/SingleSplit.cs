namespace Lamella.EndToEnd.Tests;

/// <summary>Replaces a draft's cross-validation by one random split, as authors do who want validation patients.</summary>
internal static class SingleSplit
{
    /// <summary>Writes the split into a drafted protocol.</summary>
    /// <param name="validates">Whether validation patients choose the primary model.</param>
    public static DraftedStudy WithSingleSplit(this DraftedStudy study, bool validates = false)
    {
        List<string> settings = ["split={kind: seeded, testShare: 0.3}"];
        if (validates)
            settings.AddRange("primary=validation", "split.validationShare=0.15");

        var protocol = ProtocolReader.ReadOrThrow(study.File, settings);
        File.WriteAllText(study.File, ProtocolYaml.Write(protocol, protocol.Seeds) + "runs: deployed\n");
        return study;
    }
}
