namespace Lamella.Pathology;

/// <summary>How pixels are scaled for an encoder.</summary>
internal enum InputScaling
{
    /// <summary>0 to 255, unchanged: the model does its own pre-processing.</summary>
    Raw,

    /// <summary>(value / 255 - mean) / sd per channel with the ImageNet figures (.485 .456 .406; .229 .224 .225).</summary>
    ImageNet,

    /// <summary>value / 255.</summary>
    Unit,

    /// <summary>As <see cref="ImageNet"/>, with the figures of H-optimus (.707223 .578729 .703617; .211883 .230117 .177517).</summary>
    HOptimus,

    /// <summary>As <see cref="ImageNet"/>, with CLIP's figures (.48145466 .4578275 .40821073; .26862954 .26130258 .27577711).</summary>
    Clip,

    /// <summary>As <see cref="ImageNet"/>, with a mean and deviation of .5.</summary>
    Half,

    /// <summary>As <see cref="ImageNet"/>, with Lunit's figures (.70322989 .53606487 .66096631; .21716536 .26081574 .20723464).</summary>
    Lunit,

    /// <summary>As <see cref="ImageNet"/>, with Hibou's figures (.7068 .5755 .722; .195 .2316 .1816).</summary>
    Hibou,
}
