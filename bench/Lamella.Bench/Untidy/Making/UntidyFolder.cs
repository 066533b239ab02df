using static Lamella.Bench.UntidyWay;

namespace Lamella.Bench;

/// <summary>Writes the folder of a cohort's slides or features, with what else gathers in such folders.</summary>
internal sealed class UntidyFolder(UntidyPlan plan, string folder)
{
    /// <summary>The factor between the two scales of features.</summary>
    private const float OtherScale = 13;

    private const int MaxDamaged = 3;

    private static readonly string[] OtherSpecimens = ["_normal", "_resection", "_frozen", "_LN", "_metastasis", "_post-treatment"];
    private static readonly string[] OtherStains = ["HER2", "Ki67", "CD8", "PD-L1", "HER2_IHC", "PAS", "p53"];

    /// <summary>TCGA's codes of normal tissue, of a frozen section and of a metastasis.</summary>
    private static readonly string[] OtherBarcodes = ["-11A-01-TS1", "-01A-01-BS1", "-06Z-00-DX1"];

    private readonly UntidyChance chance = new(plan.Seed, "files");
    private readonly TinyFiles content = new(plan.Kind, new UntidyChance(plan.Seed, "content"));
    private readonly List<SavedFile> saved = [];

    private string Ending => plan.Kind.HasSlides ? ".tif" : ".npy";

    /// <summary>Writes all files, and gives each patient the paths of hers.</summary>
    public List<SavedFile> Write(List<TruePatient> patients)
    {
        var pattern = plan.Has(TextAroundId) ? chance.Pick("HE_{0}", "{0}_HE", "{0} - 2021-03-04 10.15.22", "scan {0} (H&E)") : "{0}";
        var subfolder = plan.Has(Subfolders) ? chance.Pick("batch {1}/", "{0}/", "2021/box{1}/") : "";
        foreach (var patient in patients)
            WriteOwn(patient, pattern, subfolder);

        var own = saved.ConvertAll(file => file.Path);
        if (plan.HasAny(DamagedSlide, SpecimenInColumn, StainInColumn))
            WriteFurtherBlocks(ChooseForFurther(patients), pattern);
        if (plan.HasAny(SpecimenInName, StainInName))
            WriteFurtherNames(ChooseForFurther(patients), pattern);
        if (plan.Has(Bins))
            WriteBin(own);
        if (plan.Has(Snapshots))
            WriteSnapshot(own);
        if (plan.Has(HiddenFiles))
            WriteHidden(own);
        if (plan.Has(Thumbnails))
            WriteThumbnails(own);
        if (plan.Has(StrayFiles))
            WriteStray(own);
        if (plan.Has(StrayModel))
            SaveOther("model.pt", content.MakeOther());
        if (plan.Has(FileOfTwoPatients))
            WriteShared(patients);
        return saved;
    }

    private void WriteOwn(TruePatient patient, string pattern, string subfolder)
    {
        var isUnreadable = patient.Loss == UnreadableFormat;
        var unreadableEnding = plan.Kind.HasSlides ? ".kfb" : ".mat";
        var ending = isUnreadable ? unreadableEnding : Ending;
        var scale = plan.Has(BagsOfTwoScales) && chance.OneIn(2) ? OtherScale : 1;
        foreach (var slide in patient.Slides)
        {
            var name = string.Format(pattern, patient.Id + slide.Suffix);
            var place = string.Format(subfolder, patient.Id, chance.Pick("A", "B", "C"));

            // The table names the file as it was meant, also where it is missing or was saved in another spelling.
            patient.Files.Add(NameInTable(name, ending));
            if (patient.Loss == PatientsWithoutFile)
                continue;
            var bytes = isUnreadable ? content.MakeOther() : MakeOwn(patient, slide, scale);
            Save(new SavedFile(place + ToPath(Respell(name), ending), patient), bytes);
        }
    }

    private byte[] MakeOwn(TruePatient patient, TrueSlide slide, float scale)
    {
        if (plan.Kind.HasSlides)
            return content.MakeSlide();
        if (patient.Loss == UnusableBags)
            return content.MakeUnusableBag();
        return content.MakeBag(Array.ConvertAll(slide.Features, value => scale * value));
    }

    /// <summary>Writes a file that only its content or the table tells from the patient's other slides.</summary>
    private void WriteFurtherBlocks(IEnumerable<TruePatient> patients, string pattern)
    {
        foreach (var patient in patients)
        {
            var name = string.Format(pattern, patient.Id + (plan.Has(Barcodes) ? "-01Z-00-DX9" : "_A9"));
            patient.FurtherFile = NameInTable(name, Ending);
            SaveOther(ToPath(name, Ending), plan.Has(DamagedSlide) ? content.MakeUnusableBag() : MakeReadable());
        }
    }

    /// <summary>Writes a file whose name states another specimen or stain.</summary>
    private void WriteFurtherNames(IEnumerable<TruePatient> patients, string pattern)
    {
        var suffix = plan.Has(Barcodes) ? chance.Pick(OtherBarcodes) : chance.Pick(OtherSpecimens);
        if (plan.Has(StainInName))
        {
            // The other stain stands in place of H&E, or else behind the id.
            var stain = chance.Pick(OtherStains);
            var replaced = pattern.Replace("HE", stain).Replace("H&E", stain);
            suffix = replaced == pattern ? $"_{stain}" : "";
            pattern = replaced;
        }

        foreach (var patient in patients)
            SaveOther(ToPath(string.Format(pattern, patient.Id + suffix), Ending), MakeReadable());
    }

    /// <summary>Chooses the patients with a further file: a few if it is damaged, and otherwise a fifth, a half or all.</summary>
    private List<TruePatient> ChooseForFurther(List<TruePatient> patients)
    {
        var kept = chance.Shuffle(patients.Where(patient => patient.Loss is null));
        return kept[..(plan.Has(DamagedSlide) ? chance.Between(1, MaxDamaged) : kept.Count / chance.Pick(1, 2, 5))];
    }

    private string ToPath(string name, string ending) => plan.Has(FolderForEachSlide) ? $"{name}.svs/features{ending}" : name + ending;

    private string NameInTable(string name, string ending) => name + (plan.Has(FolderForEachSlide) ? ".svs" : ending);

    private string GetSlideName(string path) =>
        Path.GetFileNameWithoutExtension(plan.Has(FolderForEachSlide) ? Path.GetDirectoryName(path)! : path);

    private string Respell(string name)
    {
        if (plan.Has(LetterCase) && chance.OneIn(4))
            name = name.ToLowerInvariant();

        // A Mac stores a letter and its accent as two characters.
        return name.Replace("\u00fc", "u\u0308").Replace("\u00c9", "E\u0301").Replace("\u00e9", "e\u0301");
    }

    /// <summary>Writes deleted files: a namesake of a file in use, and one that only carries a patient's id.</summary>
    private void WriteBin(List<string> own)
    {
        var bin = chance.Pick("#recycle", "@Recycle", "$RECYCLE.BIN/S-1-5-21-1004", ".Trash-1000/files", "RECYCLER");
        var names = chance.Shuffle(own).ConvertAll(GetSlideName);
        SaveOther($"{bin}/{names[0]}{Ending}", MakeReadable());
        SaveOther($"{bin}/{names[1]}_wrong_block{Ending}", MakeReadable());
    }

    private void WriteSnapshot(List<string> own)
    {
        var snapshot = chance.Pick(".snapshot/daily.0", "~snapshot/hourly.1", "#snapshot/GMT+01_2024-05-06", "@Recently-Snapshot/GMT+01");
        foreach (var path in own.Take(own.Count / 2))
            SaveOther($"{snapshot}/{path}", MakeReadable());
    }

    private void WriteHidden(List<string> own)
    {
        SaveOther(".DS_Store", content.MakeOther());
        foreach (var path in own.Where(_ => chance.OneIn(2)))
            SaveOther(path.Insert(path.LastIndexOf('/') + 1, "._"), content.MakeOther());
    }

    private void WriteThumbnails(List<string> own)
    {
        var pattern = chance.Pick("thumbnails/{0}.jpg", "trident/contours/{0}.jpg", "@eaDir/{0}/SYNOPHOTO_THUMB_M.jpg", "{0}.jpg");
        foreach (var path in own)
            SaveOther(string.Format(pattern, GetSlideName(path)), TinyFiles.Picture);
    }

    private void WriteStray(List<string> own)
    {
        string[] names = ["Thumbs.db", "desktop.ini", "read me.txt", "logs/scanner.log", Path.ChangeExtension(chance.Pick(own), ".txt")];
        foreach (var name in names)
            SaveOther(name, content.MakeOther());
    }

    private void WriteShared(List<TruePatient> patients)
    {
        var owners = chance.Shuffle(patients.Where(patient => patient.Loss is null));
        SaveOther(ToPath($"{owners[0].Id}_{owners[1].Id}", Ending), MakeReadable());
    }

    private byte[] MakeReadable() => plan.Kind.HasSlides ? content.MakeSlide() : content.MakeBag(content.DrawFeatures(shift: 0));

    private void SaveOther(string path, byte[] bytes) => Save(new SavedFile(path, Owner: null), bytes);

    private void Save(SavedFile file, byte[] bytes)
    {
        var path = Path.Combine(folder, file.Path);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, bytes);
        saved.Add(file);
    }
}
