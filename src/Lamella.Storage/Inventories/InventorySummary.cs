namespace Lamella.Storage;

/// <summary>Says in about a dozen lines what an inventory has understood.</summary>
/// <param name="withNames">Whether examples name patients and files. Otherwise they give lines.</param>
internal sealed class InventorySummary(Inventory inventory, bool withNames = true)
{
    private const int MaxReasons = 8, MaxFolders = 4;

    private readonly List<FoundRow> patients = [.. inventory.Patients];
    private readonly List<FoundFile> slides = [.. inventory.Files.Where(file => file.IsUsedSlide)];

    /// <param name="file">Where the whole list is; null if it is not written.</param>
    public List<string> ListLines(string? file)
    {
        var lines = new List<string>();
        if (!inventory.IdColumns.IsEmpty)
            lines.Add($"Patients are named by column {string.Join(" or ", inventory.IdColumns.Select(column => $"'{column}'"))}.");
        lines.Add($"Used: {CountUsed()}{DescribeMatching()}.");
        if (DescribeFolders() is { } folders)
            lines.Add(folders);
        lines.AddRange(inventory.Outcome?.ListLines() ?? []);

        lines.AddRange(ListLosses().DefaultIfEmpty("Nothing is left out."));
        if (file is not null)
            lines.Add($"Every row and file is listed in {file}");
        return lines.ConvertAll(PrintableText.Of);
    }

    /// <summary>Counts what is left out for each reason, with an example.</summary>
    public IEnumerable<string> ListLosses()
    {
        List<Loss> losses = [.. ListLeftOutRows(), .. ListLeftOutFiles()];
        foreach (var loss in losses.Take(MaxReasons))
            yield return PrintableText.Of($"Left out: {loss.WithExample}.");
        if (losses.Count > MaxReasons)
            yield return PrintableText.Of($"Left out too: {string.Join(", ", losses.Skip(MaxReasons).Select(loss => loss.Counted))}.");
    }

    private string CountUsed()
    {
        if (inventory.IdColumns.IsEmpty)
            return Readable.Counted(slides.Count, "slide");

        var people = Readable.Counted(patients.Count, "patient");
        var rows = inventory.Rows.Count(row => row.IsUsed);
        if (rows != inventory.Rows.Where(row => row.IsUsed).DistinctBy(row => (row.Table, row.Hospital, row.Patient)).Count())
            people += $" in {Readable.Counted(rows, "row")}";
        return inventory.Files.IsEmpty ? people : $"{Readable.Counted(slides.Count, "slide")} of {people}";
    }

    private string DescribeMatching()
    {
        if (inventory.SlideColumn is not { } column || slides.Count == 0)
            return "";

        var way = column.Length > 0 ? $", matched by column '{column}'" : ", matched by the ids in their names";
        var example = slides.Find(slide => Path.GetFileNameWithoutExtension(slide.Path) != slide.Patient);
        return withNames && example is not null ? $"{way}; for example, {example.Path} is of {example.Patient}" : way;
    }

    /// <summary>Names the folders of the slides, so that a person notices one that should not be there.</summary>
    private string? DescribeFolders()
    {
        var folders = slides.CountBy(slide => Path.GetDirectoryName(slide.Path) ?? "").OrderByDescending(folder => folder.Value).ToList();
        var isOneForEach = folders.Count > MaxFolders && folders.Count >= patients.Count && patients.Count > 0;
        if (!withNames || folders.Count < 2 || isOneForEach)
            return null;

        var shown = folders.Take(MaxFolders)
            .Select(folder => $"{(folder.Key.Length > 0 ? folder.Key : "the top folder")} ({folder.Value})");
        var rest = folders.Count > MaxFolders ? ", and others" : "";
        return $"The slides are in {folders.Count:N0} folders: {string.Join(", ", shown)}{rest}.";
    }

    /// <summary>Counts whole patients as a report's flow chart does, and then the further rows.</summary>
    private IEnumerable<Loss> ListLeftOutRows()
    {
        var used = patients.Select(patient => (patient.Hospital, patient.Patient)).ToHashSet();
        var unused = inventory.Rows.Where(row => !row.IsUsed).ToList();
        var ofPatients = unused.FindAll(row => row.Patient.Length > 0 && !used.Contains((row.Hospital, row.Patient)));
        foreach (var same in ofPatients.DistinctBy(row => (row.Hospital, row.Patient)).GroupBy(row => row.Reason))
        {
            var first = same.First();
            var example = withNames ? $"{first.Patient} in line {first.Line}" : $"line {first.Line}";
            yield return new Loss(same.Count(), "patient", same.Key, example);
        }

        foreach (var same in unused.Except(ofPatients).GroupBy(row => row.Reason))
            yield return new Loss(same.Count(), "row", same.Key, $"line {same.First().Line}");
    }

    /// <summary>Files that name a patient come first, because she may have no other slide.</summary>
    private IEnumerable<Loss> ListLeftOutFiles()
    {
        var unused = inventory.Files.Where(file => !file.IsUsed && file.PartOf is null);
        foreach (var same in unused.OrderBy(file => file.Patient.Length == 0).GroupBy(file => file.Reason))
            yield return new Loss(same.Count(), "file", same.Key, withNames ? same.First().Path : null);
    }

    private sealed record Loss(int Count, string What, string Reason, string? Example)
    {
        public string Counted => $"{Readable.Counted(Count, What)} ({Reason})";

        public string WithExample
        {
            get
            {
                if (Example is null)
                    return Counted;
                return Count == 1 ? $"{Counted}: {Example}" : $"{Counted}, for example {Example}";
            }
        }
    }
}
