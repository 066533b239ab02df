using System.Xml;

namespace Lamella.Pathology;

/// <summary>Finds in a sheet's XML what its reader does not tell: formulas without results, and cells far from all others.</summary>
internal sealed class SheetSurvey
{
    /// <summary>Up to so many cells behind so many empty rows or columns are strays.</summary>
    private const int MaxStrays = 20, MinGap = 1000;

    private readonly SortedDictionary<int, int> rows = [], columns = [];
    private readonly CellPlace extent;

    /// <summary>The places of the last value, and of the one that is farthest to the right.</summary>
    private CellPlace lowest, rightmost;

    public SheetSurvey(XmlReader xml)
    {
        var place = new CellPlace();
        var cell = (HasValue: false, IsFormula: false, IsText: false);
        var isInFormula = false;
        while (xml.Read())
        {
            if (xml is { NodeType: XmlNodeType.EndElement, LocalName: "c" })
            {
                Count(place, cell.HasValue, cell.IsFormula && !cell.IsText);
                cell = default;
            }

            if (xml.NodeType == XmlNodeType.Text && !isInFormula)
            {
                cell.HasValue = true;
                HasResults |= cell.IsFormula && xml.Value != "0";
            }

            if (xml.NodeType != XmlNodeType.Element)
                continue;
            place = place.After(xml);
            isInFormula = xml.LocalName == "f";
            cell.IsFormula |= isInFormula;
            HasWordFlags |= xml.LocalName == "row" && xml.GetAttribute("hidden") == "true";
            if (xml.LocalName == "c")
            {
                cell = (HasValue: false, IsFormula: false, IsText: xml.GetAttribute("t") == "str");
                extent = new CellPlace(Math.Max(extent.Row, place.Row), Math.Max(extent.Column, place.Column));
            }
        }

        End = new CellPlace(EndOf(rows), EndOf(columns));
    }

    /// <summary>Gets the last row and column of the table, without strays.</summary>
    public CellPlace End { get; }

    /// <summary>Gets whether the sheet has cells far behind <see cref="End"/>, if only empty ones with a format.</summary>
    public bool HasFarCells => extent.Row > End.Row + MinGap || extent.Column > End.Column + MinGap;

    /// <summary>Gets the last place with a value, if that is a stray; else null.</summary>
    public CellPlace? Stray
    {
        get
        {
            if (!lowest.IsWithin(End))
                return lowest;
            return rightmost.IsWithin(End) ? null : rightmost;
        }
    }

    /// <summary>Gets the cells with a formula, and whether each has a value.</summary>
    public List<(CellPlace Place, bool HasValue)> Formulas { get; } = [];

    /// <summary>Gets whether a formula has another result than 0, which programs that do not calculate write.</summary>
    public bool HasResults { get; }

    /// <summary>Gets whether it writes <c>true</c> for 1, as LibreOffice does.</summary>
    public bool HasWordFlags { get; }

    /// <summary>Walks back from the last row or column. The table ends before the earliest wide gap with only strays behind it.</summary>
    private static int EndOf(SortedDictionary<int, int> cellsByLine)
    {
        var lines = cellsByLine.Keys.ToList();
        var end = lines.LastOrDefault();
        var cellsBehind = 0;
        for (var i = lines.Count - 1; i > 0; i--)
        {
            cellsBehind += cellsByLine[lines[i]];
            if (cellsBehind > MaxStrays)
                break;
            if (lines[i] - lines[i - 1] > MinGap)
                end = lines[i - 1];
        }

        return end;
    }

    private void Count(CellPlace place, bool hasValue, bool isFormula)
    {
        if (isFormula)
            Formulas.Add((place, hasValue));
        if (!hasValue)
            return;
        rows[place.Row] = rows.GetValueOrDefault(place.Row) + 1;
        columns[place.Column] = columns.GetValueOrDefault(place.Column) + 1;
        lowest = place;
        if (place.Column >= rightmost.Column)
            rightmost = place;
    }
}
