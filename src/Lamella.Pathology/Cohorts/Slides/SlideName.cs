using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>What a slide's name says about it, apart from its patient.</summary>
internal sealed partial class SlideName
{
    /// <summary>The word of a slide whose colours contradict the study's stain.</summary>
    public const string OtherColours = "other-colours";

    /// <summary>Stands in the id's place, so that the next word does not become the name's start.</summary>
    private const string IdMark = "0";

    /// <summary>The name's words in lower case, with one space between them.</summary>
    private readonly string words;

    /// <summary>The same with those of its codes and colours.</summary>
    private readonly string allWords;

    public SlideName(StudySlide slide)
    {
        Slide = slide;
        words = ReadWords(slide);
        allWords = ColumnName.ToWords($"{words} {slide.CodedAs} {(slide.HasOtherColours ? OtherColours : "")}");
    }

    public StudySlide Slide { get; }

    /// <summary>Gets whether name or codes state a kind of specimen that no criterion has asked for.</summary>
    public bool States(SpecimenKind kind) => kind.Words.IsMatch(allWords) && !kind.IsStatedBy(Slide.ChosenAs);

    /// <summary>Gets whether a standard does so.</summary>
    public bool IsCodedAs(SpecimenKind kind) => kind.IsStatedBy(Slide.CodedAs) && States(kind);

    /// <summary>Lists the whole words that state a kind, without their numbers.</summary>
    public IEnumerable<string> ListWordsOf(SpecimenKind kind)
    {
        foreach (var match in kind.Words.Matches(allWords).Where(_ => States(kind)))
        {
            var start = allWords.LastIndexOf(' ', match.Index) + 1;
            var end = $"{allWords} ".IndexOf(' ', match.Index + match.Length);
            yield return WithoutNumber(allWords[start..end]).Replace(' ', '-');
        }
    }

    /// <summary>Gets whether it has a word, whatever its case. Signs may divide it, as in Ki-67, and a number may follow it.</summary>
    public bool Has(string word)
    {
        if (Stains.IsRoutine(word))
            return Stains.IsRoutine(words);

        var key = ColumnName.ToWords(word).Replace(" ", "");
        var parts = allWords.Split(' ');
        for (var first = 0; first < parts.Length; first++)
        {
            var joined = "";
            for (var next = first; next < parts.Length && joined.Length < key.Length; next++)
                joined += parts[next];
            if (joined == key || WithoutNumber(joined) == key)
                return true;
        }

        return false;
    }

    /// <summary>Gets the slide as a person's choice leaves it.</summary>
    public StudySlide Choose(SlideChoice choice)
    {
        if (choice.Without.FirstOrDefault(Has) is { } unwanted)
            return Slide.Mark(SlideUse.NotSelected, $"not selected, because its kind is '{unwanted}'");
        if (choice.Only.IsEmpty)
            return Slide;
        if (choice.Only.FirstOrDefault(Has) is not { } chosen)
            return Slide.Mark(SlideUse.NotSelected, $"not selected, because its kind is not '{string.Join("' or '", choice.Only)}'");

        var isStain = Stains.IsRoutine(chosen) || StainColumns.ListMarkers(chosen).Any();
        return Slide with { ChosenAs = $"{Slide.ChosenAs} {chosen}", HasStatedStain = Slide.HasStatedStain || isStain };
    }

    /// <summary>Lists the well-known stains that the name states. At its start, ER, PR and P53 are more likely part of a number.</summary>
    public List<string> ListStains()
    {
        var stains = StainColumns.ListMarkers(NumberAtStart().Replace(words, "")).Select(Stains.KeyOf).ToList();
        if (Stains.IsRoutine(words))
            stains.Add(Stains.Routine);
        return stains;
    }

    /// <summary>Finds the one marker that the name states; null for none. Before the patient's id, it may be a trial's name.</summary>
    public string? FindMarker()
    {
        var behindId = string.Join(' ', words.Split(' ').SkipWhile(word => word != IdMark));
        var markers = StainColumns.ListMarkers(behindId).Select(Stains.KeyOf).Distinct().ToList();
        return markers is [var only] && !Stains.IsRoutine(words) ? only : null;
    }

    /// <summary>Lists the words that could name a stain, unlike those of a block or a scan.</summary>
    public IEnumerable<string> ListOwnWords() =>
        words.Split(' ').Where(word => !SlideColumns.IsTechnical(WithoutNumber(word)) && StainLike().IsMatch(word));

    private static string WithoutNumber(string word) => word.TrimEnd("0123456789".ToCharArray());

    private static string ReadWords(StudySlide slide)
    {
        var name = Uuid().Replace(SlidePaths.NameWithoutEnding(slide.FileName), " ");
        name = SampleCodes.ReplacePerson(name, $" {IdMark} ");
        var id = name.IndexOf(slide.Patient, StringComparison.OrdinalIgnoreCase);
        if (id >= 0)
            name = $"{name[..id]} {IdMark} {name[(id + slide.Patient.Length)..]}";
        return ColumnName.ToWords(name);
    }

    [GeneratedRegex("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{16,}", RegexOptions.IgnoreCase)]
    private static partial Regex Uuid();

    [GeneratedRegex(@"\A(er|pr|p[0-9]+)\b")]
    private static partial Regex NumberAtStart();

    [GeneratedRegex(@"\A(?!(slide|img|image|wsi|part)[0-9]*\z)(\p{L}{2}|s100\z|p[0-9]{2}\z)")]
    private static partial Regex StainLike();
}
