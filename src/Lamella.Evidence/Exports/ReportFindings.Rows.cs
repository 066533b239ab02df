using System.Text.Json.Serialization;

namespace Lamella.Evidence;

public sealed partial record ReportFindings
{
    /// <summary>Gets every arm and model, but for what the report withholds.</summary>
    [JsonInclude]
    [JsonRequired]
    [JsonPropertyOrder(1)]
    internal StudyComparisons Comparisons
    {
        get => ComparisonsExport.ToFile(AllFigures);
        init => AllFigures = ComparisonsImport.Read(value);
    }
}
