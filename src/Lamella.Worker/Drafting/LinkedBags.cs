namespace Lamella.Worker;

/// <summary>A folder of features, matched with a table before any map exists.</summary>
internal sealed class LinkedBags
{
    private readonly FolderOfBags folder;
    private readonly List<FoundFile> bags;

    /// <summary>The bags that fit a patient here, but are another hospital's.</summary>
    private readonly List<string> foreign = [];

    /// <param name="sheets">The table and its further sheets, with paths in full.</param>
    /// <param name="slideColumn">The column that names the bags; null for the one that fits most of them.</param>
    /// <param name="owners">The patients whom a person has given to bags; null for none.</param>
    /// <exception cref="LamellaException">A table is invalid, or an owner is unknown.</exception>
    public LinkedBags(string bagFolder, ImmutableArray<TableMap> sheets, string? slideColumn,
        ImmutableSortedDictionary<string, string>? owners)
    {
        Folder = bagFolder;
        folder = new FolderOfBags(bagFolder);
        var tables = ExtractionInventory.ReadSheets(sheets, slideColumn, owners);
        Links = SlideColumnChoice.ForBags([.. tables.Values], folder.Bags);
        Sheet = sheets[tables.First(table => table.Value.Table == Links.Table).Key];
        bags = folder.Match(Links, isolatesPatients: false);
        Owners = (owners ?? ImmutableSortedDictionary<string, string>.Empty).Where(owner => Links.IsOwnerOf(owner, folder.Bags))
            .ToImmutableDictionary();
    }

    public string Folder { get; }

    public SlidePatients Links { get; }

    /// <summary>Gets the sheet that names the bags.</summary>
    public TableMap Sheet { get; }

    /// <summary>Gets those of the given owners whose bags and patients are here.</summary>
    public ImmutableDictionary<string, string> Owners { get; }

    /// <summary>Gets the ids, or the cells of the column of slides, that have a bag.</summary>
    public HashSet<string> Names => bags.Where(bag => bag.IsUsed).Select(NameOf).ToHashSet(ComposedText.Comparer);

    /// <summary>Gets the map's table of slides; null if the ids are in the bags' names.</summary>
    public SlideTableMap? Slides => Links.SlideColumn is { } column ? new SlideTableMap(Sheet.File, column, Sheet.Patient) : null;

    /// <summary>Gets the owners that a map needs: the given ones, and nobody for the bags of other hospitals.</summary>
    public ImmutableDictionary<string, string> MapOwners =>
        Owners.SetItems(foreign.Select(bag => KeyValuePair.Create(bag, SlidePatients.Nobody)));

    /// <summary>Gives up the bags that a person, or a longer id, gives to another hospital with the same folder.</summary>
    public void LeaveTo(LinkedBags other)
    {
        if (other == this || Path.GetRelativePath(Folder, other.Folder) != ".")
            return;

        foreign.AddRange(other.Owners.Keys.Where(file => !Owners.ContainsKey(file)));
        foreach (var (place, theirs) in other.bags.Index())
        {
            var own = bags[place];
            if (!own.IsUsed || !theirs.IsUsed || Owners.ContainsKey(own.Path) || !IsPartOf(NameOf(own), NameOf(theirs)))
                continue;

            bags[place] = FileMatch.None.Describe(own.Path) with { Slide = own.Slide };
            foreign.Add(own.Path);
        }

        static bool IsPartOf(string part, string name) =>
            part.Length < name.Length && name.Contains(part, StringComparison.OrdinalIgnoreCase);
    }

    public IEnumerable<(string Patient, string Name)> ListNames() => bags.Where(bag => bag.IsUsed).Select(bag => (bag.Patient, bag.Slide!));

    public Inventory TakeInventory() => TableInventory.Take(Links, folder.AddOthers(bags), withdrawn: ImmutableHashSet<string>.Empty);

    /// <exception cref="LamellaException">No row has a bag.</exception>
    public void RequireAny()
    {
        if (bags.Exists(bag => bag.IsUsed || !bag.Rivals.IsEmpty))
            return;

        var ofColumn = new NextStep($"If column '{Links.PatientColumn}' does not name the patients, name theirs with --id COLUMN. "
            + $"Otherwise, add a column with the files' names, such as {PrintableText.Of(bags[0].Slide!)}.");
        var step = SlideTableAdvice.SuggestOtherWay(Links, folder.Bags) ?? SlideTableAdvice.AddSheet(ofColumn, Links.Table);
        throw new LamellaException(ErrorCodes.SlideTableInvalid,
            $"No row of '{Links.Table.Map.File}' names a file of features in '{Folder}'.", step);
    }

    private static string NameOf(FoundFile bag) => bag.Cell.Length > 0 ? SlideCell.NameIn(bag.Cell) : bag.Patient;
}
