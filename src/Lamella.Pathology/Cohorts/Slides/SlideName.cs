using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>What a slide's name says about it, apart from its patient.</summary>
internal sealed partial class SlideName
{
    /// <summary>Stands in the id's place, so that the next word does not become the name's start.</summary>
    private const string IdMark = "0";

    public SlideName(StudySlide slide)
    {
        Slide = slide;
        var barcode = TcgaBarcode().Match(slide.FileName);
        IsBarcode = barcode.Success;
        Words = IsBarcode ? Translate(barcode) : ReadWords(slide);
    }

    public StudySlide Slide { get; }

    /// <summary>Gets whether the name is a barcode of TCGA, such as TCGA-AB-1234-11A-01-TS1.</summary>
    public bool IsBarcode { get; }

    /// <summary>Gets the words in lower case, with one space between them.</summary>
    public string Words { get; }

    /// <summary>Gets whether the name states a kind of specimen that no criterion has asked for.</summary>
    public bool States(SpecimenKind kind) => kind.Words.IsMatch(Words) && !kind.Words.IsMatch(ColumnName.ToWords(Slide.ChosenAs));

    public bool StatesStain(string stain)
    {
        if (Stains.IsRoutine(stain))
            return Stains.IsRoutine(Words);

        // A sign may divide a marker into two words, as in Ki-67.
        var words = Words.Split(' ');
        var pairs = words.Zip(words.Skip(1), string.Concat);
        return words.Concat(pairs).Contains(Stains.KeyOf(stain), StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>Lists the well-known stains that the name states. At its start, ER, PR and P53 are more likely part of a number.</summary>
    public List<string> ListStains()
    {
        var stains = StainColumns.ListMarkers(NumberAtStart().Replace(Words, "")).Select(Stains.KeyOf).ToList();
        if (Stains.IsRoutine(Words))
            stains.Add(Stains.Routine);
        return stains;
    }

    /// <summary>Finds the one marker that the name states; null for none. Before the patient's id, it may be a trial's name.</summary>
    public string? FindMarker()
    {
        var behindId = string.Join(' ', Words.Split(' ').SkipWhile(word => word != IdMark));
        var markers = StainColumns.ListMarkers(behindId).Select(Stains.KeyOf).Distinct().ToList();
        return markers is [var only] && !Stains.IsRoutine(Words) ? only : null;
    }

    /// <summary>Lists the words that could name a stain, unlike those of a block or a scan.</summary>
    public IEnumerable<string> ListOwnWords() =>
        Words.Split(' ').Where(word => !SlideColumns.IsTechnical(word.TrimEnd("0123456789".ToCharArray())) && StainLike().IsMatch(word));

    private static string ReadWords(StudySlide slide)
    {
        var name = Uuid().Replace(SlidePaths.NameWithoutEnding(slide.FileName), " ");
        var id = name.IndexOf(slide.Patient, StringComparison.OrdinalIgnoreCase);
        if (id >= 0)
            name = $"{name[..id]} {IdMark} {name[(id + slide.Patient.Length)..]}";
        return ColumnName.ToWords(name);
    }

    /// <summary>Words a barcode's sample type and preparation, by the code tables of the Genomic Data Commons.</summary>
    private static string Translate(Match barcode)
    {
        var sample = barcode.Groups["sample"].Value switch
        {
            "02" or "04" => "recurrence",
            "06" or "07" => "metastasis",
            ['1', _] => "normal",
            _ => "tumour",
        };
        return barcode.Groups["frozen"].Success ? $"{sample} frozen" : sample;
    }

    [GeneratedRegex(@"TCGA-\w{2}-\w{4}-(?<sample>[01][0-9])[A-Z]?(-[0-9]{2}-(?<frozen>[TMB]S))?", RegexOptions.IgnoreCase)]
    private static partial Regex TcgaBarcode();

    [GeneratedRegex("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{16,}", RegexOptions.IgnoreCase)]
    private static partial Regex Uuid();

    [GeneratedRegex(@"\A(er|pr|p[0-9]+)\b")]
    private static partial Regex NumberAtStart();

    [GeneratedRegex(@"\A(?!(slide|img|image|wsi|part)[0-9]*\z)(\p{L}{2}|s100\z|p[0-9]{2}\z)")]
    private static partial Regex StainLike();
}
