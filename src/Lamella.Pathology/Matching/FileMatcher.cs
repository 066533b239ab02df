namespace Lamella.Pathology;

/// <summary>
/// The one rule that gives slides and bags their patients. In this order, a file belongs to the patient whose row names it in the column
/// of slides, whose id is in its name, or whose id is in the name of a folder above it. Letter case and the form of accents never matter.
/// </summary>
/// <remarks>
/// Other signs, other leading zeros, and text around a cell of the column of slides count only for an id or a cell that no file of the
/// folder fits better. That depends on the files and on the patient's own row alone.
/// </remarks>
internal sealed class FileMatcher
{
    private readonly NameSearch ids;
    private readonly NameSearch? cells;
    private readonly SlidePaths? paths;

    /// <summary>For each id or cell, how well the best file of the folder fits it.</summary>
    private readonly Dictionary<string, Fit> bestFits = [];

    /// <summary>Whether many files' names repeat the ids that the column of slides gives them, so that an exception is a mistake.</summary>
    private readonly bool namesRepeatIds;

    /// <param name="patientsByCell">The cells of the column of slides, with forward slashes; null without such a column.</param>
    /// <param name="files">All files of the folder; none if they are unknown, and only plain spellings count.</param>
    public FileMatcher(IEnumerable<string> patients, IReadOnlyDictionary<string, string>? patientsByCell, IReadOnlyList<NamedFile> files)
    {
        ids = new NameSearch(patients.Select(id => (id, id, id)));
        if (patientsByCell is not null)
        {
            paths = new SlidePaths(patientsByCell);
            cells = new NameSearch(patientsByCell.Select(row => (row.Value, row.Key, SlidePaths.NameWithoutEnding(row.Key))));
        }

        foreach (var file in files)
            NoteFits(file);
        namesRepeatIds = paths is not null && DoNamesRepeatIds(files);
    }

    /// <summary>How well a file's name fits an id or a cell; the best comes first.</summary>
    private enum Fit
    {
        Plain,
        Whole,
        Partial,
    }

    public FileMatch Match(NamedFile file)
    {
        var listed = paths?.Find(file) ?? [];
        if (listed.Count > 0)
            return FileMatch.Of(listed.Concat(ListContradictions(file)));

        var byName = NameSearch.Choose(Keep(Search.Find(file.Stem), file));
        if (byName.Count > 0)
            return FileMatch.Of(byName.Select(claim => LinkByName(claim, file)).Concat(ListFolderOwners(file, mustBeWhole: true)));
        return FileMatch.Of(ListFolderOwners(file, mustBeWhole: false));
    }

    /// <summary>Lists the link of every patient who would get a file if her row were the only one.</summary>
    public IEnumerable<SlideMatch> ListClaims(NamedFile file)
    {
        var byName = Keep(Search.FindEach(file.Stem), file).Select(claim => LinkByName(claim, file));
        var byFolder = file.Folders.SelectMany(Search.FindEach).Where(CanNameFolder).Select(claim => LinkByName(claim, file));
        return (paths?.FindAll(file) ?? []).Concat(byName).Concat(byFolder);
    }

    /// <summary>Gets whether the column of slides has a file's whole name.</summary>
    public bool IsListed(NamedFile file) => paths is not null
        && (paths.Find(file).Count > 0 || Keep(Search.Find(file.Stem), file).Exists(claim => claim.IsWhole));

    private NameSearch Search => cells ?? ids;

    private Fit FitOf(NameClaim claim)
    {
        if (cells is null)
            return claim.IsPlain ? Fit.Plain : Fit.Partial;
        return claim.IsWhole ? Fit.Whole : Fit.Partial;
    }

    private void NoteFits(NamedFile file)
    {
        foreach (var link in paths?.FindAll(file) ?? [])
            bestFits[link.Name!] = Fit.Plain;
        foreach (var claim in Search.FindEach(file.Stem).Where(claim => MayName(claim, file)))
        {
            if (FitOf(claim) <= bestFits.GetValueOrDefault(claim.Name, Fit.Partial))
                bestFits[claim.Name] = FitOf(claim);
        }
    }

    private List<NameClaim> Keep(IEnumerable<NameClaim> claims, NamedFile file) =>
        [.. claims.Where(claim => MayName(claim, file) && FitOf(claim) <= bestFits.GetValueOrDefault(claim.Name, Fit.Plain))];

    /// <summary>A cell with the file's own ending is a whole name, and a cell with folders means no slide in other folders.</summary>
    private bool MayName(NameClaim claim, NamedFile file)
    {
        if (cells is null)
            return true;

        // A name with the patient's own id is hers in any folder, as after a move from another computer.
        var hasId = NameSearch.IsDistinctive(claim.Patient)
            && ids.FindEach(file.Stem).Any(id => id.IsPlain && id.Patient == claim.Patient);
        if (claim.Name.Contains('/') && file.Folders.Count > 0 && Path.HasExtension(claim.Name) && !(hasId && claim.IsWhole))
            return false;
        return claim.IsWhole || !Path.GetExtension(claim.Name).Equals(Path.GetExtension(file.Path), StringComparison.OrdinalIgnoreCase);
    }

    private SlideMatch LinkByName(NameClaim claim, NamedFile file) =>
        new(claim.Patient, file.Stem.Text, Depth: 0) { Cell = cells is null ? "" : claim.Name };

    /// <summary>A short number may be that of a batch.</summary>
    private static bool CanNameFolder(NameClaim claim) =>
        claim.IsPlain && (NameSearch.IsDistinctive(claim.Name) || (claim.IsWhole && NameSearch.IsLabel(claim.Name)));

    /// <summary>Lists the patients after whom the folders above a file are named.</summary>
    private List<SlideMatch> ListFolderOwners(NamedFile file, bool mustBeWhole)
    {
        var owners = new List<SlideMatch>();
        foreach (var folder in file.Folders)
        {
            var claims = Search.Find(folder).FindAll(CanNameFolder);

            // A cell that names a file is not also a folder.
            claims.RemoveAll(claim => (mustBeWhole && !claim.IsWhole) || (cells is not null && bestFits.ContainsKey(claim.Name)));
            owners.AddRange(NameSearch.Choose(claims).Select(claim => LinkByName(claim, file) with { Name = null }));
        }

        return owners;
    }

    /// <summary>Lists the patient whose id is in the name of a file that the column of slides gives to another.</summary>
    private IEnumerable<SlideMatch> ListContradictions(NamedFile file) =>
        namesRepeatIds && FindIdIn(file) is { } named ? [new SlideMatch(named, Name: null, Depth: 0)] : [];

    private string? FindIdIn(NamedFile file)
    {
        var claims = ids.Find(file.Stem).FindAll(claim => claim.IsPlain && NameSearch.IsDistinctive(claim.Name));
        return NameSearch.Choose(claims) is [var only] ? only.Patient : null;
    }

    private bool DoNamesRepeatIds(IReadOnlyList<NamedFile> files)
    {
        var listed = 0;
        var agreeing = 0;
        foreach (var file in files)
        {
            if (paths!.Find(file) is not [var link])
                continue;

            listed++;
            if (FindIdIn(file) == link.Patient)
                agreeing++;
        }

        return 4 * agreeing > listed;
    }
}
