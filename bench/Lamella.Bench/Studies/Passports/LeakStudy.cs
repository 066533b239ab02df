using Row = System.Collections.Generic.OrderedDictionary<string, string>;

namespace Lamella.Bench;

/// <summary>A study on TCGA whose passports are attacked. Its patients have one slide each, and are dealt to three hospitals.</summary>
/// <param name="Table">The table, below the folder of TCGA.</param>
/// <param name="Columns">The outcome, and then the other columns that the study reads.</param>
/// <param name="Classes">The outcome's cells in the order of the model's classes; empty for a number.</param>
/// <param name="Options">What <c>study new</c> is told about the outcome.</param>
internal sealed record LeakStudy(string Subject, string Table, string[] Columns, string[] Classes, string[] Options)
{
    private const string Subtype = "oncotree_code";
    private const double OutsidersPerMember = 0.75;

    private static readonly string[] Hospitals = ["north", "south", "west"];

    private static readonly LeakStudy Breast =
        new("breast", "breast/clinical.csv", [Subtype], ["IDC", "ILC"], ["--outcome", Subtype, "--positive", "ILC"]);

    private static readonly LeakStudy Kidney =
        new("kidney", "kidney/clinical.csv", [Subtype], ["CCRCC", "CHRCC", "PRCC"], ["--outcome", Subtype]);

    public static IReadOnlyList<LeakStudy> All { get; } =
    [
        Breast with { Members = 90 }, Breast, Breast with { Members = 670 },
        Kidney with { Members = 90 }, Kidney, Kidney with { Members = 670 },
        new("tp53", "breast/tp53.csv", ["tp53", "age"], ["wild type", "mutated"], ["--outcome", "tp53", "--positive", "mutated"]),
        new("survival", "kidney/clinical.csv", ["censorship", "survival_months"], ["1.0", "0.0"],
            ["--time", "survival_months", "--censored", "censorship"]),
        new("age", "breast/clinical.csv", ["age"], [], ["--outcome", "age"]),
    ];

    public int Members { get; init; } = 200;

    public string Name => $"{Subject}-{Members}";

    /// <summary>Draws the members, and outsiders as far as the table has further patients.</summary>
    public List<LeakCandidate> DrawCandidates(string source, int draw)
    {
        var table = Path.Combine(source, Table);
        var eligible = PlainCsv.Read(table).Where(IsEligible).DistinctBy(row => row["case_id"]).ToArray();
        new RandomStream((ulong)draw, Name, Purposes.Synthetic, 0).Shuffle(eligible.AsSpan());
        var drawn = eligible.Take(Members + (int)(OutsidersPerMember * Members)).ToList();
        var outcomes = Classify(drawn.ConvertAll(row => row[Columns[0]]));
        var bags = Path.Combine(Path.GetDirectoryName(table)!, RawData.HiptBags);
        return [.. drawn.Select((row, i) => new LeakCandidate(row, FindBag(row), outcomes[i], IsMember: i < Members))];

        string FindBag(Row row) => Path.Combine(bags, Path.ChangeExtension(row["slide_id"], "pt"));
    }

    /// <summary>Writes the members' data to a folder, and drafts the default study.</summary>
    public DraftedStudy Draft(List<LeakCandidate> candidates, string folder)
    {
        var bags = Directory.CreateDirectory(Path.Combine(folder, RawData.HiptBags)).FullName;
        string[] columns = ["case_id", "slide_id", .. Columns];
        List<string> lines = [string.Join(',', columns.Append("hospital"))];
        foreach (var (i, member) in candidates.Where(candidate => candidate.IsMember).Index())
        {
            var cells = columns.Select(column => member.Row[column]);
            lines.Add(string.Join(',', cells.Append(Hospitals[i % Hospitals.Length])));
            File.Copy(member.Bag, Path.Combine(bags, Path.GetFileName(member.Bag)));
        }

        var table = Path.Combine(folder, RawData.HiptTable);
        File.WriteAllLines(table, lines);
        var draft = new DraftedStudy(Cli.Commands.All, Path.Combine(folder, "study.yaml"), folder);
        draft.Draft(["--table", table, "--bags", bags, "--encoder", RawData.HiptEncoder, "--site", "hospital", .. Options]);
        return draft;
    }

    private bool IsEligible(Row row)
    {
        var isComplete = Columns.All(column => row[column].Length > 0);
        return isComplete && (Classes.Length == 0 || Classes.Contains(row[Columns[0]]));
    }

    /// <summary>The class of a number is its side of the mean.</summary>
    private List<int> Classify(List<string> cells)
    {
        if (Classes.Length > 0)
            return cells.ConvertAll(cell => Array.IndexOf(Classes, cell));
        var mean = cells.Average(double.Parse);
        return cells.ConvertAll(cell => Convert.ToInt32(double.Parse(cell) > mean));
    }
}

/// <summary>A patient whose slide the attacker holds.</summary>
internal sealed record LeakCandidate(Row Row, string Bag, int Outcome, bool IsMember)
{
    /// <summary>Gets the means of all features, followed by their spreads and quartiles.</summary>
    public float[] Pooled => field ??= Pool();

    private float[] Pool()
    {
        var tiles = BagFile.Read(Bag, new BagReadOptions { Declared = PooledBaseline.Contract });
        return new PooledBag(new MemoryBag(tiles.Features.ToArray(), tiles.Dimension), NoisySums.Pool).GetRow().ToArray();
    }
}
