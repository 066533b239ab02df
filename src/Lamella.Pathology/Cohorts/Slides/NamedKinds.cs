namespace Lamella.Pathology;

/// <summary>Asks about the slides whose names, codes or colours suggest another specimen or stain. It leaves nothing out.</summary>
internal sealed class NamedKinds
{
    private const int MaxExamples = 2;

    private readonly List<SlideName> all;

    /// <summary>The slides that no finding has named yet.</summary>
    private readonly List<SlideName> rest;
    private readonly List<string> findings = [], mixed = [];

    /// <summary>For each finding, the words that its slides have.</summary>
    private readonly List<List<string>> signs = [];

    /// <summary>The words of the kind that the study is about; null unless a finding is about that.</summary>
    private List<string>? wantedWords;

    /// <param name="stain">The protocol's stain.</param>
    /// <param name="wanted">The kinds that the study is about.</param>
    public NamedKinds(IEnumerable<StudySlide> used, string? stain, List<SpecimenKind> wanted)
    {
        all = [.. used.Select(slide => new SlideName(slide))];
        rest = [.. all];
        Note("of another stain", NamedStains.ListOthers(rest, stain));
        Note("of another stain, by their colours", rest.Exists(name => name.Slide.HasOtherColours) ? [SlideName.OtherColours] : []);
        Note(SpecimenKind.Normal.Name, HasNormalByLetter() ? ["N"] : []);
        foreach (var kind in SpecimenKind.All.Where(IsMixed))
        {
            List<string> words = [.. rest.SelectMany(name => name.ListWordsOf(kind)).Distinct()];
            if (wanted.Contains(kind))
                wantedWords = words;
            Note(kind.Name, words);
        }
    }

    /// <summary>Lists the question, if there is one. Its answers keep what the map has chosen before.</summary>
    public IEnumerable<InventoryDoubt> ListDoubts(SlideChoice chosen)
    {
        if (findings.Count == 0)
            yield break;

        var without = chosen with { Without = [.. chosen.Without.Union(signs.SelectMany(words => words))] };
        List<(string Criterion, SlideChoice Choice)> answers = [(SlideChoice.WriteWithout(without.Without), without)];

        // A second list of wanted words would add slides.
        foreach (var words in chosen.Only.IsEmpty ? signs : [])
            answers.Insert(words == wantedWords ? 0 : answers.Count, (SlideChoice.WriteOnly(words), chosen with { Only = [.. words] }));

        const string ByHand = "remove the unwanted files";
        var (criterion, choice) = answers[0];
        var lost = all.GroupBy(name => name.Slide.Patient).Count(own => !own.Any(name => name.Choose(choice).IsUsed));
        var cost = lost > 0 ? $", and lose {Readable.Counted(lost, "patient")}" : "";
        var aim = choice == without ? $"To leave them out{cost}" : $"To use only the study's own kind{cost}";
        yield return SlideMixtures.Stop(string.Join(' ', findings), $"some that may be {string.Join(" or ", mixed.Distinct())}") with
        {
            Criteria = [.. answers.Select(answer => answer.Criterion)],
            ByOption = $"{aim}, {ByHand}, or add: --include {ShellWord.Quote(criterion)}",
            ByMap = $"{aim}, {ByHand}, or write in the site's map: {choice.ToYaml()}",
        };
    }

    private void Note(string kind, List<string> words)
    {
        var slides = rest.Where(name => words.Exists(name.Has)).ToHashSet();
        if (slides.Count == 0)
            return;

        var examples = string.Join(" and ", slides.Take(MaxExamples).Select(name => $"'{name.Slide.FileName}'"));
        findings.Add($"{slides.Count:N0} of {all.Count:N0} slides may be {kind} ({string.Join(", ", words)}), such as {examples}.");
        mixed.Add(kind);
        signs.Add(words);
        rest.RemoveAll(slides.Contains);
    }

    private bool IsMixed(SpecimenKind kind)
    {
        // TCGA has normal tissue and frozen sections beside most tumours, so there they are strays even in other patients.
        var mayStray = (kind == SpecimenKind.Normal || kind == SpecimenKind.Frozen) && rest.Exists(name => name.IsCodedAs(kind));
        var groups = rest.GroupBy(name => mayStray ? "" : name.Slide.Patient);
        return groups.Any(names => names.DistinctBy(name => name.States(kind)).Count() > 1);
    }

    /// <summary>Gets whether the names tell only N from T. Among more letters, these two name blocks.</summary>
    private bool HasNormalByLetter()
    {
        var lettered = rest.FindAll(name => name.Slide.ChosenAs.Length == 0 && name.Has("N") != name.Has("T"));
        var isPaired = lettered.GroupBy(name => name.Slide.Patient).Any(own => own.DistinctBy(name => name.Has("N")).Count() > 1);
        return isPaired && SlideColumns.IsUsualKind(lettered.Count, rest.Count);
    }
}
