namespace Lamella.Evidence;

internal sealed partial record ReportModel
{
    /// <summary>Gets the arms' means over seeds, and their differences, as <c>comparisons.json</c> has them.</summary>
    public StudyComparisons Comparisons
    {
        get => ComparisonsExport.ToFile(Figures);
        init => Figures = ComparisonsImport.Read(value);
    }
}
