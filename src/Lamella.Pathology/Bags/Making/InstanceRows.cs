using CsvHelper;

namespace Lamella.Pathology;

/// <summary>Reads a matrix of features row by row, because its text may be larger than any table; errors contain the line.</summary>
internal sealed class InstanceRows : IDisposable
{
    private readonly string path;
    private readonly CsvReader reader;
    private readonly string[] header;

    public InstanceRows(string path, bool hasHeader)
    {
        if (!File.Exists(path))
            throw new LamellaException(ErrorCodes.FileMissing, $"The table '{path}' does not exist.", "Check the path.");
        this.path = path;
        var first = File.ReadLines(path).FirstOrDefault() ?? "";
        reader = CsvReader.FromFile(path, CsvReaderOptions.Default with
        {
            Separator = TableText.FindSeparator(first),
            HasHeader = false,
            TrimWhitespace = true,
            TrackLineNumbers = true,
            MalformedData = CsvMalformedDataHandling.Throw,
        });
        header = [];
        if (!hasHeader)
            return;
        if (!Next())
            throw new LamellaException(ErrorCodes.TableUnreadable, $"'{path}' is empty.", "The table needs a header and at least one row.");
        header = [.. Enumerable.Range(0, reader.FieldCount).Select(reader.GetString)];
    }

    public long Line => reader.LineNumber;

    public int Cells => reader.FieldCount;

    public string this[int column] => reader.GetString(column);

    public bool Next()
    {
        try
        {
            if (!reader.Read())
                return false;
        }
        catch (CsvFormatException fault)
        {
            throw new LamellaException(ErrorCodes.TableUnreadable, $"'{path}' line {fault.LineNumber} is invalid.",
                "Check quotation marks and separators.", fault);
        }

        if (header is { Length: > 0 } && reader.FieldCount != header.Length)
            throw Fault($"has {reader.FieldCount} cells, but the header has {header.Length}");
        return true;
    }

    public LamellaException Fault(string what) => new(ErrorCodes.TableUnreadable, $"'{path}' line {Line} {what}.", "Correct the line.");

    public void Dispose() => reader.Dispose();
}
