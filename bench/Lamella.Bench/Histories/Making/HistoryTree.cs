namespace Lamella.Bench;

/// <summary>A file or folder that a user moves or copies.</summary>
internal enum TreePart
{
    Whole,
    Pilot,
    Table,
    Features,
    OtherFeatures,
    Graz,
    Porto,
}

/// <summary>The user's files: a pilot's folder beside the data of three hospitals. It knows where each of them is now.</summary>
internal sealed class HistoryTree
{
    private const string TableName = "patients.csv";

    private readonly string folder;
    private readonly HistoryMaterial material;
    private readonly Dictionary<TreePart, string> places;
    private int moveCount;

    public HistoryTree(string folder, HistoryInput input, HistoryMaterial material)
    {
        this.folder = folder;
        this.material = material;
        Input = input;
        places = new()
        {
            [TreePart.Whole] = "tree",
            [TreePart.Pilot] = "pilot",
            [TreePart.Table] = Path.Combine("home", TableName),
            [TreePart.Features] = Path.Combine("home", FilesName),
            [TreePart.OtherFeatures] = Path.Combine("home", "other"),
            [TreePart.Graz] = "graz",
            [TreePart.Porto] = "porto",
        };
        Save(Table);
        WriteCohort(HistoryHospital.Graz);
        WriteCohort(HistoryHospital.Porto);
    }

    public HistoryInput Input { get; }

    public HistoryTable Table { get; private set; } = new();

    public bool HasSlides => Input == HistoryInput.Slides;

    /// <summary>Gets the options by which a project's first command says how slides are read.</summary>
    public string[] ContractOptions => HasSlides ? ["--contract", material.Contract] : [];

    private string FilesName => HasSlides ? "slides" : "features";

    public static TreePart PartOf(HistoryHospital hospital) => hospital == HistoryHospital.Graz ? TreePart.Graz : TreePart.Porto;

    public string PathOf(TreePart part)
    {
        var root = Path.Combine(folder, places[TreePart.Whole]);
        return part == TreePart.Whole ? root : Path.Combine(root, places[part]);
    }

    /// <summary>Gets a path outside the tree, for answers and predictions.</summary>
    public string PathOutside(string name) => Path.Combine(folder, name);

    /// <summary>Gets the options that name a cohort's data.</summary>
    public string[] NameData(HistoryHospital hospital)
    {
        var data = PathOf(PartOf(hospital));
        return ["--slides", Path.Combine(data, FilesName), "--table", Path.Combine(data, TableName)];
    }

    /// <summary>Writes the training table, and the files of exactly its patients.</summary>
    public void Save(HistoryTable table)
    {
        Table = table;
        var patients = HistoryPatient.List(HistoryHospital.Home, table.Changes);
        WriteFiles(PathOf(TreePart.Features), patients, isOtherSet: false);
        if (!HasSlides)
            WriteFiles(PathOf(TreePart.OtherFeatures), patients, isOtherSet: true);
        File.WriteAllLines(PathOf(TreePart.Table), table.ListLines(HistoryHospital.Home));
    }

    /// <summary>Gives a part a new place. After a copy, the user works with the copy, and the original stays.</summary>
    /// <param name="keepsParent">Whether it only gets another name.</param>
    /// <returns>The shell's command for this.</returns>
    public string Relocate(TreePart part, bool copies, bool keepsParent)
    {
        moveCount++;
        var source = PathOf(part);
        var parent = Path.GetDirectoryName(places[part])!;
        var name = Path.GetFileName(places[part]);
        var newName = $"{Path.GetFileNameWithoutExtension(name)}-{moveCount}{Path.GetExtension(name)}";
        places[part] = keepsParent ? Path.Combine(parent, newName) : Path.Combine($"moved-{moveCount}", name);

        var target = PathOf(part);
        Directory.CreateDirectory(Path.GetDirectoryName(target)!);
        if (copies)
        {
            Copy(source, target);
            return $"cp -r {source} {target}";
        }

        Directory.Move(source, target);
        return $"mv {source} {target}";
    }

    /// <summary>Copies get a new time, as by cp. Only models and bags keep theirs, by which a judge sees them written again.</summary>
    private static void Copy(string source, string target)
    {
        if (Directory.Exists(source))
        {
            Directory.CreateDirectory(target);
            foreach (var entry in Directory.GetFileSystemEntries(source))
                Copy(entry, Path.Combine(target, Path.GetFileName(entry)));
            return;
        }

        File.Copy(source, target);
        var keepsTime = Path.GetFileName(Path.GetDirectoryName(source)) is "models" or "bags";
        File.SetLastWriteTimeUtc(target, keepsTime ? File.GetLastWriteTimeUtc(source) : TimeProvider.System.GetUtcNow().UtcDateTime);
    }

    private void WriteCohort(HistoryHospital hospital)
    {
        var data = PathOf(PartOf(hospital));
        WriteFiles(Path.Combine(data, FilesName), HistoryPatient.List(hospital), isOtherSet: false);
        File.WriteAllLines(Path.Combine(data, TableName), new HistoryTable().ListLines(hospital));
    }

    private void WriteFiles(string files, List<HistoryPatient> patients, bool isOtherSet)
    {
        Directory.CreateDirectory(files);
        var extension = HasSlides ? ".tif" : ".npy";
        var wanted = patients.ToDictionary(patient => Path.Combine(files, patient.Id + extension));
        var present = Directory.GetFiles(files);
        foreach (var file in present.Except(wanted.Keys))
            File.Delete(file);
        foreach (var file in wanted.Keys.Except(present))
            File.WriteAllBytes(file, material.Make(wanted[file], Input, isOtherSet));
    }
}
