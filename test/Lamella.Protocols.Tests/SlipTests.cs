namespace Lamella.Protocols.Tests;

/// <summary>One wrong character anywhere in a sample: a document that is valid all the same, or a fault on the right line.</summary>
public sealed class SlipTests
{
    /// <summary>What stands in place of a character; nothing: it is forgotten.</summary>
    private static readonly string[] Slips = ["", "\t", "[", "]", "{", "}", "\"", ":"];

    private static string Samples => Path.Combine(SharedData.RepositoryRoot, "samples");

    public static TheoryData<string> Names =>
        [.. Directory.GetFiles(Samples, "*.yaml", SearchOption.AllDirectories).Select(f => Path.GetRelativePath(Samples, f)).Order()];

    [Theory]
    [MemberData(nameof(Names))]
    [Trait("Tier", "long")]
    public void A_slip_is_no_fault_or_one_on_the_right_line(string file) => Sweep(file, every: 23);

    [Theory(Explicit = true)]
    [MemberData(nameof(Names))]
    public void Every_slip_is_no_fault_or_one_on_the_right_line(string file) => Sweep(file, every: 1);

    private static void Sweep(string file, int every)
    {
        var text = File.ReadAllText(Path.Combine(Samples, file));
        var wrong = new List<string>();
        for (var slip = 0; slip < text.Length * Slips.Length; slip += every)
        {
            var (at, sign) = (slip / Slips.Length, Slips[slip % Slips.Length]);
            var (line, changed) = (1 + text.AsSpan(0, at).Count('\n'), text[..at] + sign + text[(at + 1)..]);
            var faults = file.EndsWith(".map.yaml", StringComparison.Ordinal) ? MapReader.Read(changed).Faults
                : ProtocolReader.Read(changed).Faults;
            if (faults.Length > 0 && !HidesNeededKey(text, at, changed) && !faults.Any(f => IsRight(f.Line, line, changed)))
                wrong.Add($"line {line}, '{sign}' for character {at - text.LastIndexOf('\n', Math.Max(at - 1, 0))}: {faults[0]}");
        }

        TestContext.Current.TestOutputHelper!.WriteLine(
            $"{((text.Length * Slips.Length) + every - 1) / every} changes of one character, {wrong.Count} reported on a wrong line");
        Assert.Empty(wrong);
    }

    /// <summary>
    /// The line of the slip; the one that begins the group in which it is; or a later one, where the text first becomes invalid.
    /// </summary>
    private static bool IsRight(int told, int slip, string text)
    {
        if (told == slip)
            return true;
        var lines = text.Split('\n');
        if (told < slip)
        {
            var (isFirst, indent) = (told == 1 || IndentOf(lines[told - 2]) < IndentOf(lines[told - 1]), IndentOf(lines[told - 1]));
            return told == 1 + Array.FindIndex(lines, l => l.Length > 0 && l[0] != '#')
                || lines[told..slip].All(l => l.Length == 0 || IndentOf(l) > indent || (isFirst && IndentOf(l) == indent));
        }

        // Cut off before that line, the text has no fault but its sudden end.
        var before = lines[..(told - 1)];
        return before.All(l => l.Length == 0 || l[0] == '#') || FaultsOf(before).All(f => f.Line == slip || f.Line >= told - 1);
    }

    private static int IndentOf(string line) => line.Length - line.TrimStart().Length;

    /// <summary>
    /// A slip at the end of a comment pulls the next key into it. The YAML stays valid, so the fault is where that key is needed.
    /// </summary>
    private static bool HidesNeededKey(string text, int at, string changed) =>
        text[at] == '\n' && text[..at].Split('\n')[^1].Contains('#') && FaultsOf(changed.Split('\n')).IsEmpty;

    private static ImmutableArray<ProtocolFault> FaultsOf(string[] lines)
    {
        var faults = new FaultList();
        YamlDocumentReader.Read(string.Join('\n', lines), faults);
        return faults.Sorted();
    }
}
