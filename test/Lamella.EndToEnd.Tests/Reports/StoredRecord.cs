namespace Lamella.EndToEnd.Tests;

internal static class StoredRecord
{
    /// <summary>Keeps only the record and the protocol, which must give the same report and checklist.</summary>
    public static void AssertSuffices(string results)
    {
        var alone = Directory.CreateDirectory(Path.Combine(results, "..", $"alone-{Path.GetFileName(results)}")).FullName;
        foreach (var name in new[] { ReportFindings.FileName, ProtocolYaml.FileName })
            File.Copy(Path.Combine(results, name), Path.Combine(alone, name));

        Assert.True(StudyFiles.Revise(alone, ResultsProtocol.Read(alone), course => course));

        foreach (var name in new[] { ReportWriter.FileName, ReportFindings.FileName, TripodChecklist.FileName })
            Assert.Equal(File.ReadAllText(Path.Combine(results, name)), File.ReadAllText(Path.Combine(alone, name)));
        Directory.Delete(alone, recursive: true);
    }
}
