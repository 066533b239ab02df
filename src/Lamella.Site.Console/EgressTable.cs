namespace Lamella.Site.Console;

/// <summary>Serves the whole egress log as a table, oldest line first.</summary>
internal static class EgressTable
{
    public static async Task<IResult> DownloadAsync(HttpContext call, CancellationToken cancellation)
    {
        var client = call.GetClient();
        var studies = (await client.GetSiteAsync(cancellation)).Studies;
        var lines = await client.GetEgressAsync(before: int.MaxValue, most: int.MaxValue, cancellation);
        var table = new StringBuilder("line,time,kind,messages,bytes,about,sha256\n");
        foreach (var line in Enumerable.Reverse(lines))
        {
            var time = DateTimeOffset.FromUnixTimeMilliseconds(line.Time);
            var about = CsvCell.Write(EgressWords.Describe(line.About, studies));
            table.Append($"{line.Index + 1},{time:u},{line.Kind},{line.Count},{line.Bytes},{about},{line.Sha256}\n");
        }

        // Excel needs the byte-order mark to read UTF-8.
        byte[] bytes = [.. Encoding.UTF8.Preamble, .. Encoding.UTF8.GetBytes(table.ToString())];
        return Results.File(bytes, "text/csv", "what-left.csv");
    }
}
