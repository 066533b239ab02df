namespace Lamella.Site;

/// <summary>Derives the map of new patients from that of a model's study.</summary>
internal static class PredictionMap
{
    /// <summary>Keeps the study's columns, codes and units, and drops its files and its choice of patients.</summary>
    /// <param name="tables">The new patients' tables; empty for none.</param>
    public static SiteMap Create(SiteMap study, ImmutableArray<TableMap> tables) => study with
    {
        Tables = [.. tables.Select(table => table with { Dates = study.Tables.FirstOrDefault()?.Dates ?? "" })],

        // A filter for biopsies says which slides the model knows; one for a centre or a year chose the study's patients.
        Where = study.Where.RemoveRange(study.Where.Keys.Where(name => tables.IsEmpty || !SlideColumns.DescribesSlides(name))),
        Columns = tables.IsEmpty ? study.Columns.Clear() : study.Columns,
        Always = study.Always?.RemoveRange(study.Always.Keys.Where(name => !SlideColumns.DescribesSlides(name))),
        Split = null,
        Limit = null,
        Without = [],
        Slides = null,
        Bags = "",
        Owners = null,
    };
}
