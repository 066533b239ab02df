namespace Lamella.Bench;

/// <summary>The command line of <see cref="ShapesCommand"/>.</summary>
internal sealed class ShapesOptions
{
    private const string Usage =
        "lamella bench shapes [SEED ...] [--fresh COUNT] [--from SEED] [--with TRAIT,...] [--until-report] "
        + "[--out FOLDER] [--json FILE] [--list]";

    private readonly List<ulong> seeds = [];
    private readonly List<Trait> wanted = [];
    private ulong first = (ulong)System.Security.Cryptography.RandomNumberGenerator.GetInt32(1_000_000_000);
    private int count = ShapeDraw.Period;

    /// <exception cref="ArgumentException">An argument is invalid.</exception>
    public ShapesOptions(IEnumerable<string> arguments)
    {
        var rest = new Queue<string>(arguments);
        while (rest.TryDequeue(out var word))
        {
            string ReadValue() => rest.TryDequeue(out var value) ? value : throw Refuse($"{word} needs a value.");
            if (word == "--fresh")
                count = (int)ParseNumber(ReadValue());
            else if (word == "--from")
                first = ParseNumber(ReadValue());
            else if (word == "--with")
                wanted.AddRange(ReadValue().Split(',').Select(ParseTrait));
            else if (word == "--out")
                Output = Path.GetFullPath(ReadValue());
            else if (word == "--json")
                JsonFile = Path.GetFullPath(ReadValue());
            else if (word == "--until-report")
                EndsAtReport = true;
            else if (word == "--list")
                ListOnly = true;
            else
                seeds.Add(ParseNumber(word));
        }

        if (!ShapeChoices.IsFeasible([.. ListAlternatives().Select(traits => traits[0])]))
            throw Refuse($"No study has all of {string.Join(", ", wanted)}.");
    }

    /// <summary>Gets the folder for the studies' folders; null for a temporary one.</summary>
    public string? Output { get; }

    public string? JsonFile { get; }

    public bool ListOnly { get; }

    /// <summary>Gets whether prediction, explanation and validation are skipped, which take most of a study's time.</summary>
    public bool EndsAtReport { get; }

    /// <summary>Gets whether seeds are named, which then keep their folders even if they pass.</summary>
    public bool IsReplay => seeds.Count > 0;

    public IEnumerable<StudyShape> ListShapes()
    {
        const int MaxSearched = 1_000_000;
        if (IsReplay)
            return seeds.Distinct().Select(ShapeDraw.Draw);
        var shapes = Enumerable.Range(0, MaxSearched).Select(i => ShapeDraw.Draw(first + (ulong)i));
        var alternatives = ListAlternatives();
        return shapes.Where(shape => alternatives.TrueForAll(shape.HasAny)).Take(count);
    }

    private static ulong ParseNumber(string word) =>
        int.TryParse(word, out var number) && number >= 0 ? (ulong)number : throw Refuse($"'{word}' is neither a number nor an option.");

    private static Trait ParseTrait(string word) => Enum.TryParse<Trait>(word, ignoreCase: true, out var trait) ? trait
        : throw Refuse($"'{word}' is no trait. Choose from: {string.Join(", ", Enum.GetNames<Trait>())}.");

    private static ArgumentException Refuse(string reason) => new($"{reason}\nusage: {Usage}");

    /// <summary>Groups the wanted traits by their choice. A study needs one of each group.</summary>
    private List<Trait[]> ListAlternatives()
    {
        var byChoice = ShapeChoices.All.Select(choice => wanted.Intersect(choice.Select(option => option.Trait)).ToArray());
        return [.. byChoice.Where(traits => traits.Length > 0)];
    }
}
