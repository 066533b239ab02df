namespace Lamella.Federation;

/// <summary>The published encoders that Lamella knows by name.</summary>
/// <remarks>
/// The scores are from the leaderboards of these projects on GitHub: MedARC-AI/nanopath, MICS-Lab/thunder, mahmoodlab/HEST,
/// kaiko-ai/eva (the mean of ten tasks) and bifold-pathomics/PathoROB (robustness between hospitals). Higher is better. Most
/// licences are from the lists of CraigMyles/raw2features and rendeirolab/lazyslide-models. Hashes and commits are those that
/// raw2features and other users of these models list.
/// </remarks>
internal static class EncoderCatalogue
{
    private static readonly EncoderLicence Apache = new("Apache-2.0");
    private static readonly EncoderLicence Bsd = new("BSD-3-Clause");
    private static readonly EncoderLicence ApacheForResearch = new("Apache-2.0; its model card says research only");
    private static readonly EncoderLicence NoDerivatives = new("CC-BY-NC-ND-4.0; its terms also cover models trained on its features");
    private static readonly EncoderLicence Owkin = new("Owkin non-commercial licence");
    private static readonly EncoderLicence Kaiko = new("Kaiko Non-Commercial Public License");
    private static readonly EncoderLicence Waiv = new("Waiv non-commercial licence");

    /// <summary>Gets those that are offered for computers without a GPU, the recommended one first.</summary>
    public static IReadOnlyList<NamedEncoder> Small { get; } =
    [
        new()
        {
            Name = "H0-mini",
            Publisher = "Owkin and Bioptimus",
            Repository = "bioptimus/H0-mini",
            Revision = "5b5cc0505d19ae558270045eb0df8c34df4d9609",
            WeightsSha256 = "5e4de45a6527a8160f7c21fe3105c987757efe30ce581e1f2cf5809476069ade",
            Licence = NoDerivatives,
            Gflop = 45,
            PublishedQuality = "HEST .396, THUNDER 83.8, PathoROB .815, nanopath .696",
            Advice = "In published results it is close to the largest encoders, and robust to differences between hospitals. Its "
                + "publisher approves only academic accounts.",
            IsGated = true,
        },
        new()
        {
            Name = "GigaPath-Flash",
            Publisher = "Microsoft and Providence",
            Repository = "prov-gigapath/prov-gigapath-flash",
            Revision = "f5c3a709ad81d3a5605bb2eb38cd5c2e53da0375",
            WeightsSha256 = "ea5e36c2b3593b073868f91b9016559a620f0d6752e3861cb2bb0b5312238473",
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
            Revision = "48560ea39969fe44b7b2ab057de01484243a7d43",
            Licence = Kaiko,
            Gflop = 8.5,
            PublishedQuality = "eva .756, THUNDER 81.7, nanopath .662",
            Advice = "The download is a third party's copy of vits16.pth from github.com/kaiko-ai/towards_large_pathology_fms.",
        },
        new()
        {
            Name = "Lunit-S",
            Publisher = "Lunit",
            Repository = "1aurent/vit_small_patch16_224.lunit_dino",
            Revision = "9ed09909d93f9d39a092d8e49717ae48f9b44e6f",
            WeightsSha256 = "a19eb37d6cf038a7e8a34c7e9ec50698d02759b2f49dd799492f6ce7e4cb5937",
            Licence = new("Lunit non-commercial licence"),
            Gflop = 8.5,
            PublishedQuality = "eva .751, PathoROB .512",
            Advice = "The download is a third party's copy of the weights from github.com/lunit-io/benchmark-ssl-pathology.",
        },
        new()
        {
            Name = "DINOv2-S",
            Publisher = "Meta",
            Repository = "facebook/dinov2-small",
            Revision = "ed25f3a31f01632728cabb09d1542f84ab7b0056",
            WeightsSha256 = "ae1e99fcefd534ed978cdeb8326f08030c96e28b7a81ffcbc98a857c84d14be1",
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
            Revision = "b55a5ec6cade1a39edfe6534189a9b8ca7a022f0",
            WeightsSha256 = "56ef09b44a25dc5c7eedc55551b3d47bcd17659a7a33837cf9abc9ec4e2ffb40",
            Licence = NoDerivatives,
            Gflop = 119,
            PublishedQuality = "eva .782, HEST .386, THUNDER 83.5, PathoROB .598",
            IsGated = true,
        },
        new()
        {
            Name = "UNI2-h",
            Publisher = "Mahmood Lab",
            Repository = "MahmoodLab/UNI2-h",
            Revision = "d517a8dd47902dd7c308b3c36f63bce47e7b9a43",
            WeightsSha256 = "6e077eda234bebc595868d918d3458d9dd32a050199b0ff04443b2f46a0a3b1e",
            Licence = NoDerivatives,
            Gflop = 361,
            PublishedQuality = "eva .807, THUNDER 85.7, PathoROB .757, nanopath .701",
            IsGated = true,
        },
        new()
        {
            Name = "Virchow",
            Publisher = "Paige",
            Repository = "paige-ai/Virchow",
            Revision = "19eebc84ae33e79f1b2d866e6ff90ae50e522f9a",
            WeightsSha256 = "3416891b37a2349a2d9ce7ecf00b64a6277011b41351436c1ceb0abb80805408",
            Licence = Apache,
            Gflop = 324,
            IsGated = true,
        },
        new()
        {
            Name = "Virchow2",
            Publisher = "Paige",
            Repository = "paige-ai/Virchow2",
            Revision = "3158645804b69e3f3bc4439d4116edddf0840a72",
            WeightsSha256 = "8d6cea947eb2418c3b0dff48cfb9b238e47744ab0dfca21b2b0637b140769b4b",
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
            Revision = "b145cc1e6c6b30d3251aa8b1f844e6974188a743",
            WeightsSha256 = "bf47b8467403079798661601b6ab06533be789da48d3f8b510aaefe2fbc55cd3",
            Licence = Apache,
            Gflop = 592,
            IsGated = true,
        },
        new()
        {
            Name = "H-optimus-1",
            Publisher = "Bioptimus",
            Repository = "bioptimus/H-optimus-1",
            Revision = "3592cb220dec7a150c5d7813fb56e68bd57473b9",
            WeightsSha256 = "c4f1e5b457ddf00679626053b0bf2899be6a19c3a04ad191c87ad1cdfd1abfe1",
            Licence = NoDerivatives,
            Gflop = 592,
            IsGated = true,
        },
        new()
        {
            Name = "Phikon",
            Publisher = "Owkin",
            Repository = "owkin/phikon",
            Revision = "057cc0295895c2df3dd7681a89680da6015cbefe",
            WeightsSha256 = "d01642bfeb683c6b039622eca273e0a8e4208065a4595b63edba178c1c4cfa68",
            Licence = Owkin,
            Gflop = 34,
            PublishedQuality = "eva .754, HEST .366, THUNDER 80.9, PathoROB .476",
        },
        new()
        {
            Name = "Phikon-v2",
            Publisher = "Owkin",
            Repository = "owkin/phikon-v2",
            Revision = "2ae989a9c40cffaa27f0a6cb29cc94d1d6f9a5fd",
            WeightsSha256 = "261ae680fa699b3b951597fd57aa19c02ef735805acb104b93af69b36d928569",
            Licence = Owkin,
            Gflop = 119,
        },
        new()
        {
            Name = "Prov-GigaPath",
            Publisher = "Microsoft and Providence",
            Repository = "prov-gigapath/prov-gigapath",
            Revision = "eba85dd46097c3eedfcc2a3a9a930baecb6bcc19",
            WeightsSha256 = "877947214318afa9e011754b74bbc3894a1f480a253afc7bc8045b8321dedd63",
            Licence = ApacheForResearch,
            Gflop = 447,
            IsGated = true,
        },
        new()
        {
            Name = "Midnight",
            Publisher = "kaiko.ai",
            Repository = "kaiko-ai/midnight",
            Revision = "adc6b15679c981cce6f9b018bbad09d16eeeda9f",
            WeightsSha256 = "52c14f20386ca17c2af8a7bf32c31c352668a8fbf6aefc88d86be6eaa0c72ca1",
            Licence = new("MIT"),
            Gflop = 583,
            PublishedQuality = "eva .800, THUNDER 84.7, nanopath .700",
        },
        new()
        {
            Name = "OpenMidnight",
            Publisher = "Sophont",
            Repository = "SophontAI/OpenMidnight",
            Revision = "87189e6674d397a14a5cd342c97b1a1615a185aa",
            WeightsSha256 = "b57121fc10e2b04c9e85514fa5e4c23b75329301e05bfc756c3bca57312505be",
            Licence = Apache,
            Gflop = 592,
            PublishedQuality = "THUNDER 84.7",
            IsGated = true,
        },
        new()
        {
            Name = "GPFM",
            Publisher = "HKUST",
            Repository = "majiabo/GPFM",
            Revision = "c2e0c6c7cea4d7ae67151c3375d780712f82254e",
            WeightsSha256 = "ebde1a9d7d9098848034bcff30f8771034c8d0b69e32846fa266940f2fd4604c",
            Licence = new("CC-BY-NC-ND-4.0 in its makers' repository, although its model card says MIT"),
            Gflop = 156,
        },
        new()
        {
            Name = "Phaet",
            Publisher = "Waiv",
            Repository = "wearewaiv/phaet",
            Revision = "e0ce6e0ee248470bd8604823e412ca64048a2495",
            Licence = Waiv,
            Gflop = 119,
            IsGated = true,
        },
        new()
        {
            Name = "Mascaret",
            Publisher = "Waiv",
            Repository = "wearewaiv/mascaret",
            Revision = "e95e7ea15e039e78d74def101415e19d9a67ba80",
            Licence = Waiv,
            Gflop = 583,
            IsGated = true,
        },
        new()
        {
            Name = "Hibou-B",
            Publisher = "HistAI",
            Repository = "histai/hibou-b",
            Revision = "7fdc8cce365ebfd9e7e60ee6ee9a8d4d59388f3c",
            WeightsSha256 = "2121db3cac83bc9abf13a458a37b0740e2ce725609ff8d4b8e6b6c56c30c3ab6",
            Licence = Apache,
            Gflop = 45,
            PublishedQuality = "THUNDER 81.2",
            IsGated = true,
        },
        new()
        {
            Name = "Hibou-L",
            Publisher = "HistAI",
            Repository = "histai/hibou-L",
            Revision = "31a3b9fee16554c8552cb643d311733bce8faf7c",
            WeightsSha256 = "a63d1699448143ceccf2b7e1c4bf35b995c51f86ef8a6efb471af2eee210b79c",
            Licence = Apache,
            Gflop = 158,
            PublishedQuality = "THUNDER 83.7",
            IsGated = true,
        },
        new()
        {
            Name = "Kaiko-B16",
            Publisher = "kaiko.ai",
            Repository = "1aurent/vit_base_patch16_224.kaiko_ai_towards_large_pathology_fms",
            Licence = Kaiko,
            Gflop = 34,
            PublishedQuality = "THUNDER 81.4",
            Advice = "The download is a third party's copy of vitb16.pth from github.com/kaiko-ai/towards_large_pathology_fms.",
        },
        new()
        {
            Name = "Kaiko-B8",
            Publisher = "kaiko.ai",
            Repository = "1aurent/vit_base_patch8_224.kaiko_ai_towards_large_pathology_fms",
            Licence = Kaiko,
            Gflop = 134,
            PublishedQuality = "PathoROB .602",
            Advice = "The download is a third party's copy of vitb8.pth from github.com/kaiko-ai/towards_large_pathology_fms.",
        },
        new()
        {
            Name = "Kaiko-L14",
            Publisher = "kaiko.ai",
            Repository = "1aurent/vit_large_patch14_reg4_224.kaiko_ai_towards_large_pathology_fms",
            Revision = "fb802e347d2c59f05207b70ad75f7df30019c188",
            WeightsSha256 = "149c8b21c60a7115a17572073b09ef142411c91b5194c84a99ebba8b83f20e69",
            Licence = Kaiko,
            Gflop = 158,
            Advice = "The download is a third party's copy of vitl14.pth from github.com/kaiko-ai/towards_large_pathology_fms.",
        },
        new()
        {
            Name = "ResNet-50",
            Publisher = "torchvision",
            Repository = "timm/resnet50.tv_in1k",
            Revision = "78f3ecfdb38e06d9b8397f662e7ab8fee96026fa",
            WeightsSha256 = "5d061a3c593d795bfe682d9b152bafbcf550579873492def3515b46db1189888",
            Licence = Bsd,
            Gflop = 8.2,
            IsTrainedOnPathology = false,
        },
        new()
        {
            Name = "ResNet-50-TRIDENT",
            Publisher = "torchvision",
            Repository = "timm/resnet50.tv_in1k",
            Revision = "78f3ecfdb38e06d9b8397f662e7ab8fee96026fa",
            WeightsSha256 = "5d061a3c593d795bfe682d9b152bafbcf550579873492def3515b46db1189888",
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
            Licence = NoDerivatives,
            Gflop = 134,
            IsGated = true,
            NeedsOnnx = true,
        },
    ];

    /// <summary>Gets the encoder to recommend. The advice rests on published results.</summary>
    public static NamedEncoder Recommended => Small[0];

    /// <summary>Gets the first encoder for pathology that needs no account.</summary>
    public static NamedEncoder WithoutAccount => Small.First(encoder => !encoder.IsGated);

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

    /// <summary>Finds the encoder whose published file has a hash; null if none has it.</summary>
    public static NamedEncoder? Recognise(string? sha256) => All.FirstOrDefault(encoder => encoder.IsPublishedFile(sha256));

    private static string Simplify(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToUpperInvariant();
}
