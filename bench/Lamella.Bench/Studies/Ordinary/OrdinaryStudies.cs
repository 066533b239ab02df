namespace Lamella.Bench;

/// <summary>The studies that must end in a true report after every change of a default or a safeguard.</summary>
internal static class OrdinaryStudies
{
    /// <summary>The predictors of HIPT's tables.</summary>
    public const string AgeAndSex = "age,is_female";

    private const string MamaMia = "tabular/mama-mia", MamaMiaTable = "clinical_and_imaging_info.csv";

    /// <summary>The hospitals with the most ductal and lobular carcinomas, the largest first.</summary>
    public static readonly string[] BreastHospitals = ["University of Pittsburgh", "Walter Reed", "Roswell Park", "Mayo Clinic"];

    public static readonly string[] MamaMiaPredictors =
    [
        "--predictors", "bilateral_breast_cancer", "multifocal_cancer", "nac_agent", "hr", "er", "pr", "her2", "mammaprint",
        "tumor_subtype", "age", "menopause", "ethnicity", "has_implant", "weight", "bmi_group",
    ];

    public static IReadOnlyList<StudySeries> All { get; } =
    [
        new("tabular/heart", raw => raw.UseTableAsync("heart.csv"),
            new OrdinaryStudy("heart", "heart disease at four hospitals, with the published split", "--site", "hospital")),
        new(MamaMia, raw => raw.UseTableAsync(MamaMiaTable),
            new OrdinaryStudy("mama-mia-cohorts", "response to therapy in the four cohorts of MAMA-MIA",
                ["--site", "dataset", .. MamaMiaPredictors])
            { Targets = new(0.705) }),
        new(MamaMia, raw => raw.UseTableAsync(MamaMiaTable),
            new OrdinaryStudy("mama-mia-sites", "response to therapy at the sites of MAMA-MIA", ["--site", "site", .. MamaMiaPredictors])),
        new("tabular/flamby/fed_tcga_brca", raw => raw.AddRegionsAsync(),
            new OrdinaryStudy("brca-table", "survival in the six regions of FLamby's TCGA-BRCA table", "--site", "region")),
        new("idc", raw => raw.MakeIdcBagsAsync(),
            new OrdinaryStudy("idc", "invasive carcinoma from bags of tiles, at three stand-in hospitals", "--site", "id_block")),
        new("pcam", raw => raw.BuildMosaicsAsync(),
            new OrdinaryStudy("mosaics", "planted tumour in mosaics of real tiles, with the default network"),
            new OrdinaryStudy("mosaics-second", "another network on the same slides, after the study 'mosaics'", "--head", "weldon")),
        new("tcga/breast", raw => raw.UseHiptBagsAsync(),
            new OrdinaryStudy("tcga-breast", "ductal or lobular carcinoma, from real bags of real hospitals",
                "--site", "hospital", "--outcome", "oncotree_code", "--include", "oncotree_code=IDC,ILC", "--positive", "ILC",
                "--predictors", AgeAndSex)
            { Targets = new(0.877, 0.872) }),
        new("tcga/breast", raw => raw.UseHiptBagsAsync("tp53.csv"),
            new OrdinaryStudy("tcga-tp53", "a mutation of TP53, from real bags of real hospitals",
                "--site", "hospital", "--outcome", "tp53", "--positive", "mutated", "--predictors", "age")
            { Targets = new(0.760, 0.745) }),
        new("tcga/kidney", raw => raw.UseHiptBagsAsync(),
            new OrdinaryStudy("tcga-kidney", "three subtypes of kidney cancer, from real bags of real hospitals",
                "--site", "hospital", "--outcome", "oncotree_code", "--predictors", AgeAndSex)
            { Targets = new(0.976, 0.971) }),
        new("tcga/kidney", raw => raw.UseHiptBagsAsync(),
            new OrdinaryStudy("tcga-survival", "survival with clear-cell carcinoma, from real bags of real hospitals",
                "--site", "hospital", "--time", "survival_months", "--censored", "censorship", "--include", "oncotree_code=CCRCC",
                "--predictors", AgeAndSex)
            { Targets = new(0.670, 0.665) }),
        new("tcga/breast", raw => raw.SelectHiptPatientsAsync(BreastHospitals, ["IDC", "ILC"]),
            new OrdinaryStudy("tcga-external", "ductal or lobular carcinoma; the two largest hospitals train, and the next two test",
                "--site", "hospital", "--outcome", "oncotree_code", "--positive", "ILC", "--external", "roswell-park", "mayo-clinic",
                "--predictors", AgeAndSex)
            { Baseline = new("hospital", BreastHospitals[2..]) }),
        new("tcga/kidney", raw => raw.AddHiptSplitAsync(),
            new OrdinaryStudy("tcga-split", "three subtypes of kidney cancer, with a split in the table",
                "--site", "hospital", "--outcome", "oncotree_code", "--predictors", AgeAndSex)
            { Baseline = new("split", "test") }),
    ];

    public static IEnumerable<OrdinaryStudy> Studies => All.SelectMany(series => series.Studies);

    /// <summary>Selects the named studies, and those that run before them in their series; all if there is no name.</summary>
    public static IReadOnlyList<StudySeries> Select(IReadOnlyCollection<string> names) => names.Count == 0 ? All :
    [
        .. from series in All
           let count = Array.FindLastIndex(series.Studies, study => names.Contains(study.Name)) + 1
           where count > 0
           select series with { Studies = series.Studies[..count] },
    ];
}
