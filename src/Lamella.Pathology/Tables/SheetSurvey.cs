using System.Xml;

namespace Lamella.Pathology;

/// <summary>Finds in a sheet's XML what its reader does not tell: formulas without results, and cells far from all others.</summary>
internal sealed class SheetSurvey
{
    /// <summary>Up to so many cells behind so many empty rows or columns are strays.</summary>
    private const int MaxStrays = 20, MinGap = 1000;

    private readonly SortedDictionary<int, int> rows = [], columns = [];
    private readonly CellPlace[] farthest = new CellPlace[2];
    private readonly CellPlace extent;

    public SheetSurvey(XmlReader xml)
    {
        var (place, cell) = (new CellPlace(), (HasValue: false, IsFormula: false, IsText: false));
        var isInFormula = false;
        while (xml.Read())
        {
            if (xml is { NodeType: XmlNodeType.EndElement, LocalName: "c" })
            {
                Count(place, cell.HasValue, cell.IsFormula && !cell.IsText);
                cell = default;
            }

            if (xml.NodeType == XmlNodeType.Text && !isInFormula)
                (cell.HasValue, HasResults) = (true, HasResults || (cell.IsFormula && xml.Value != "0"));
            if (xml.NodeType != XmlNodeType.Element)
                continue;
            place = place.After(xml);
            isInFormula = xml.LocalName == "f";
            cell = xml.LocalName == "c" ? (false, false, xml.GetAttribute("t") == "str")
                : cell with { IsFormula = cell.IsFormula || isInFormula };
            HasWordFlags |= xml.LocalName == "row" && xml.GetAttribute("hidden") == "true";
            extent = xml.LocalName == "c" ? new(Math.Max(extent.Row, place.Row), Math.Max(extent.Column, place.Column)) : extent;
        }

        End = new CellPlace(EndOf(rows), EndOf(columns));
    }

    /// <summary>Gets the last row and column of the table, without strays.</summary>
    public CellPlace End { get; }

    /// <summary>Gets whether the sheet has cells far behind <see cref="End"/>, if only empty ones with a format.</summary>
    public bool HasFarCells => extent.Row > End.Row + MinGap || extent.Column > End.Column + MinGap;

    /// <summary>Gets the last place with a value, if that is a stray; else null.</summary>
    public CellPlace? Stray => farthest.Where(place => !place.IsWithin(End)).Select(place => (CellPlace?)place).FirstOrDefault();

    /// <summary>Gets the cells with a formula, and whether each has a value.</summary>
    public List<(CellPlace Place, bool HasValue)> Formulas { get; } = [];

    /// <summary>Gets whether a formula has another result than 0, which programs that do not calculate write.</summary>
    public bool HasResults { get; }

    /// <summary>Gets whether it writes <c>true</c> for 1, as LibreOffice does.</summary>
    public bool HasWordFlags { get; }

    private static int EndOf(SortedDictionary<int, int> lines)
    {
        var (end, behind, all) = (lines.Keys.LastOrDefault(), 0, lines.Reverse().ToList());
        for (var i = 0; i + 1 < all.Count && (behind += all[i].Value) <= MaxStrays; i++)
            end = all[i].Key - all[i + 1].Key > MinGap ? all[i + 1].Key : end;
        return end;
    }

    private void Count(CellPlace place, bool hasValue, bool isFormula)
    {
        if (isFormula)
            Formulas.Add((place, hasValue));
        if (!hasValue)
            return;
        (rows[place.Row], columns[place.Column]) = (rows.GetValueOrDefault(place.Row) + 1, columns.GetValueOrDefault(place.Column) + 1);
        (farthest[0], farthest[1]) = (place, place.Column >= farthest[1].Column ? place : farthest[1]);
    }
}
