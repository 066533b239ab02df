namespace Lamella.Federation;

/// <summary>The published encoders that Lamella knows by name. docs/guides/researcher/encoders.md names the sources.</summary>
internal static class EncoderCatalogue
{
    private static readonly EncoderLicence Apache = new("Apache-2.0", IsPermissive: true);
    private static readonly EncoderLicence Bsd = new("BSD-3-Clause", IsPermissive: true);
    private static readonly EncoderLicence ApacheForResearch = new("Apache-2.0; its model card says research only", IsPermissive: false);
    private static readonly EncoderLicence NoDerivatives = new("CC-BY-NC-ND-4.0", IsPermissive: false);
    private static readonly EncoderLicence Owkin = new("Owkin non-commercial licence", IsPermissive: false);

    private static readonly EncoderLicence Mahmood =
        new("CC-BY-NC-ND-4.0; its terms also cover models trained on its features", IsPermissive: false);

    /// <summary>Gets those that are offered for computers without a GPU, the recommended one first.</summary>
    public static IReadOnlyList<NamedEncoder> Small { get; } =
    [
        new()
        {
            Name = "H0-mini",
            Publisher = "Owkin and Bioptimus",
            Repository = "bioptimus/H0-mini",
            Licence = NoDerivatives,
            Gflop = 45,
            PublishedQuality = "HEST .396, THUNDER 83.8, PathoROB .815, nanopath .696",
            Advice = "In published results it is close to the largest encoders, and robust to differences between hospitals.",
            IsGated = true,
        },
        new()
        {
            Name = "GigaPath-Flash",
            Publisher = "Microsoft and Providence",
            Repository = "prov-gigapath/prov-gigapath-flash",
            Licence = ApacheForResearch,
            Gflop = 8.5,
            PublishedQuality = "nanopath .658",
            Advice = "It suits small computers. In published results it is less robust between hospitals than H0-mini.",
            IsGated = true,
        },
        new()
        {
            Name = "Kaiko-S",
            Publisher = "kaiko.ai",
            Repository = "1aurent/vit_small_patch16_224.kaiko_ai_towards_large_pathology_fms",
            Licence = new("Kaiko Non-Commercial Public License", IsPermissive: false),
            Gflop = 8.5,
            PublishedQuality = "eva .756, THUNDER 81.7, nanopath .662",
            Advice = "The download is a third party's copy of vits16.pth from github.com/kaiko-ai/towards_large_pathology_fms.",
        },
        new()
        {
            Name = "Lunit-S",
            Publisher = "Lunit",
            Repository = "1aurent/vit_small_patch16_224.lunit_dino",
            Licence = new("Lunit non-commercial licence", IsPermissive: false),
            Gflop = 8.5,
            PublishedQuality = "eva .751, PathoROB .512",
            Advice = "The download is a third party's copy of the weights from github.com/lunit-io/benchmark-ssl-pathology.",
        },
        new()
        {
            Name = "DINOv2-S",
            Publisher = "Meta",
            Repository = "facebook/dinov2-small",
            Licence = Apache,
            Gflop = 11,
            PublishedQuality = "nanopath .601",
            Advice = "Anybody may use it. It was trained on photographs, and has not predicted patients' outcomes better than the "
                + "built-in encoder.",
            IsTrainedOnPathology = false,
            HasTestedWeights = true,
        },
    ];

    public static IReadOnlyList<NamedEncoder> All { get; } =
    [
        .. Small,
        new()
        {
            Name = "UNI",
            Publisher = "Mahmood Lab",
            Repository = "MahmoodLab/UNI",
            Licence = Mahmood,
            Gflop = 119,
            PublishedQuality = "eva .782, HEST .386, THUNDER 83.5, PathoROB .598",
            IsGated = true,
        },
        new()
        {
            Name = "UNI2-h",
            Publisher = "Mahmood Lab",
            Repository = "MahmoodLab/UNI2-h",
            Licence = Mahmood,
            Gflop = 361,
            PublishedQuality = "eva .807, THUNDER 85.7, PathoROB .757, nanopath .701",
            IsGated = true,
        },
        new()
        {
            Name = "Virchow",
            Publisher = "Paige",
            Repository = "paige-ai/Virchow",
            Licence = Apache,
            Gflop = 324,
            IsGated = true,
        },
        new()
        {
            Name = "Virchow2",
            Publisher = "Paige",
            Repository = "paige-ai/Virchow2",
            Licence = NoDerivatives,
            Gflop = 329,
            PublishedQuality = "eva .807, HEST .398, THUNDER 84.8, PathoROB .861",
            IsGated = true,
        },
        new()
        {
            Name = "H-optimus-0",
            Publisher = "Bioptimus",
            Repository = "bioptimus/H-optimus-0",
            Licence = Apache,
            Gflop = 592,
            IsGated = true,
        },
        new()
        {
            Name = "H-optimus-1",
            Publisher = "Bioptimus",
            Repository = "bioptimus/H-optimus-1",
            Licence = NoDerivatives,
            Gflop = 592,
            IsGated = true,
        },
        new()
        {
            Name = "Phikon",
            Publisher = "Owkin",
            Repository = "owkin/phikon",
            Licence = Owkin,
            Gflop = 34,
            PublishedQuality = "eva .754, HEST .366, THUNDER 80.9, PathoROB .476",
        },
        new()
        {
            Name = "Phikon-v2",
            Publisher = "Owkin",
            Repository = "owkin/phikon-v2",
            Licence = Owkin,
            Gflop = 119,
        },
        new()
        {
            Name = "Prov-GigaPath",
            Publisher = "Microsoft and Providence",
            Repository = "prov-gigapath/prov-gigapath",
            Licence = ApacheForResearch,
            Gflop = 447,
            IsGated = true,
        },
        new()
        {
            Name = "Midnight",
            Publisher = "kaiko.ai",
            Repository = "kaiko-ai/midnight",
            Licence = new("MIT", IsPermissive: true),
            Gflop = 583,
            PublishedQuality = "eva .800, THUNDER 84.7, nanopath .700",
        },
        new()
        {
            Name = "ResNet-50",
            Publisher = "torchvision",
            Repository = "timm/resnet50.tv_in1k",
            Licence = Bsd,
            Gflop = 8.2,
            IsTrainedOnPathology = false,
        },
        new()
        {
            Name = "ResNet-50-TRIDENT",
            Publisher = "torchvision",
            Repository = "timm/resnet50.tv_in1k",
            Licence = Bsd,
            Gflop = 6.6,
            PublishedQuality = "HEST .326",
            IsTrainedOnPathology = false,
        },
        new()
        {
            Name = "CONCH",
            Publisher = "Mahmood Lab",
            Repository = "MahmoodLab/CONCH",
            Licence = Mahmood,
            Gflop = 134,
            IsGated = true,
            NeedsOnnx = true,
        },
    ];

    /// <summary>Gets the encoder to recommend. The advice rests on published results.</summary>
    public static NamedEncoder Recommended => Small[0];

    /// <summary>Finds an encoder by its name, whatever its letter case and punctuation; null if none has it.</summary>
    public static NamedEncoder? Find(string name)
    {
        // Prov-GigaPath is also called GigaPath, and Midnight is also called Midnight-12k.
        var wanted = Simplify(name);
        foreach (var encoder in All)
        {
            var own = Simplify(encoder.Name);
            if (own == wanted || own == "PROV" + wanted || own + "12K" == wanted)
                return encoder;
        }

        return null;
    }

    private static string Simplify(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToUpperInvariant();
}
