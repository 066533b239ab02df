using System.Xml;

namespace Lamella.Pathology;

/// <summary>The row and column of a workbook's cell, each from 1.</summary>
internal readonly record struct CellPlace(int Row, int Column)
{
    private const int Letters = 26;

    /// <summary>Gets the place of a sheet's next element. A row or cell that does not state it follows the one before.</summary>
    public CellPlace After(XmlReader element) => element.LocalName switch
    {
        "row" => new(int.TryParse(element.GetAttribute("r"), out var row) ? row : Row + 1, 0),
        "c" => this with
        {
            Column = element.GetAttribute("r")?.TakeWhile(char.IsAsciiLetterUpper).Aggregate(0, (sum, c) => (sum * Letters) + c - 'A' + 1)
                ?? Column + 1,
        },
        _ => this,
    };

    public bool IsWithin(CellPlace end) => Row <= end.Row && Column <= end.Column;

    /// <summary>Names it as a spreadsheet does: <c>AB12</c>.</summary>
    public override string ToString() => $"{NameOf(Column)}{Row}";

    private static string NameOf(int column) => column <= 0 ? "" : NameOf((column - 1) / Letters) + (char)('A' + ((column - 1) % Letters));
}
