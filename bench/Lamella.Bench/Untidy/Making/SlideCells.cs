namespace Lamella.Bench;

/// <summary>Writes the cells that name and describe slides, in one style for a whole table.</summary>
internal sealed class SlideCells
{
    private static readonly string[] OtherFolders =
        ["/mnt/storage/project/slides/", @"D:\Scans\2021\", @"\\pathology\archive\", "../data/features/"];

    private static readonly string[] Specimens = ["biopsy:resection", "Tumor:Normal", "primary:metastasis", "pre-treatment:post-treatment"];
    private static readonly string[] Stains = ["H&E:HER2", "HE:Ki-67", "HE:IHC"];

    private readonly bool hasEndings;
    private readonly string folder = "";
    private readonly string separator;

    /// <summary>The study's own kind, and the other one.</summary>
    private readonly string[] specimens, stains;

    public SlideCells(UntidyPlan plan)
    {
        var chance = new UntidyChance(plan.Seed, "slide cells");
        hasEndings = chance.OneIn(2) || plan.Has(UntidyWay.PathsOfAnotherMachine);
        separator = chance.Pick(";", "; ", ", ", "|");
        specimens = chance.Pick(Specimens).Split(':');
        stains = chance.Pick(Stains).Split(':');
        if (plan.Has(UntidyWay.PathsOfAnotherMachine))
            folder = chance.Pick(OtherFolders);
    }

    public string WriteFiles(IEnumerable<string> files) =>
        string.Join(separator, files.Select(file => folder + (hasEndings ? file : Path.GetFileNameWithoutExtension(file))));

    /// <summary>Fills in the row of one slide.</summary>
    /// <param name="isFurther">Whether the slide is of another kind than the study's.</param>
    public void Describe(Dictionary<TableField, string> row, string file, bool isFurther)
    {
        var kind = isFurther ? 1 : 0;
        row[TableField.SlideFile] = WriteFiles([file]);
        row[TableField.Specimen] = specimens[kind];
        row[TableField.Stain] = stains[kind];
    }
}
