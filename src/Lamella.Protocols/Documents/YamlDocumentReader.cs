using System.Text.RegularExpressions;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Lamella.Protocols;

/// <summary>
/// YAML into nodes, from the event stream, where every value still knows its line. No tags, anchors or aliases: nothing is ever built by
/// name.
/// </summary>
internal static partial class YamlDocumentReader
{
    /// <summary>The root of the one document, or null when it is not YAML.</summary>
    public static DocumentNode? Read(string text, FaultList faults) => Parse(WithPlainSpaces(text), faults);

    /// <summary>Gets the text as it is parsed. Every character keeps its position.</summary>
    public static string WithPlainSpaces(string text)
    {
        // Text that was copied from a web page or a letter has no-break spaces. Within a value they stay.
        var plain = NoBreakSpace().Replace(text, m => m.Value[0] is '"' or '\'' ? m.Value : new string(' ', m.Length));
        return plain != text && Parse(plain, new FaultList()) is not null ? plain : text;
    }

    /// <summary>Matches quoted text, and no-break spaces beside the signs of YAML or other spaces.</summary>
    [GeneratedRegex("""
        "(\\.|[^"\\\n])*"|(?<!\w)'[^'\n]*'|(?<=^|[\s:,{\[]|\s-|^-)[\u00A0\u202F]+|[\u00A0\u202F]+(?=[\s,}\]#]|$)
        """)]
    private static partial Regex NoBreakSpace();

    private static DocumentNode? Parse(string text, FaultList faults)
    {
        var parser = new Parser(new StringReader(text));
        try
        {
            parser.Consume<StreamStart>();
            if (parser.Accept<StreamEnd>(out _))
            {
                faults.Add(1, "", "The file is empty.", "Write 'key: value' lines.");
                return null;
            }

            parser.Consume<DocumentStart>();
            var root = ReadNode(parser, "", 0, faults);
            parser.Consume<DocumentEnd>();
            if (parser.Accept<DocumentStart>(out var second))
                faults.Add((int)second.Start.Line, "", "A second document starts here.", "A file holds one document: remove the '---'.");
            return root;
        }
        catch (Exception e) when (e is YamlException or InvalidOperationException)
        {
            // The parser throws the second where it has lost its place, as after a bracket that is not closed.
            AddFault(text, e as YamlException, (int)(parser.Current?.End.Line ?? 1), faults);
            return null;
        }
    }

    /// <summary>Says what is wrong on the line of the slip, which the parser notices later, or does not name.</summary>
    private static void AddFault(string text, YamlException? fault, int reached, FaultList faults)
    {
        var line = (int?)fault?.Start.Line ?? reached;
        if (fault?.Message.Contains(" tab ") is true && LineWithTab(text) is > 0 and var tab)
            faults.Add(tab, "", "This line begins with a tab.", "YAML is indented by spaces.");
        else if (UnbalancedPairFinder.Find(text) is { } open && (fault is null || open.Line <= line))
            faults.Add(open.End, "", $"The {open.Sign} of line {open.Line} is not closed, or not where its value ends.",
                $"Close it with {open.Sign switch { '[' => ']', '{' => '}', var quote => quote }}.");
        else if (TextWithColon().IsMatch(text.Split('\n').ElementAtOrDefault(line - 1) ?? ""))
            faults.Add(line, "", "The text contains a colon, which begins a new value.", "Put the text in quotes: it contains a colon.");
        else
            faults.Add(line, "", "This is not YAML: " + (fault is null ? "its parts do not fit together." : Reason(fault)),
                "Check indentation, colons and quotes on this line and the one before it.");
    }

    private static int LineWithTab(string text) =>
        Array.FindIndex(text.Split('\n'), l => l.AsSpan(0, l.Length - l.TrimStart().Length).Contains('\t')) + 1;

    /// <summary>Matches a line with a key and a plain text that has a colon before a space or at its end.</summary>
    [GeneratedRegex("^[ -]*[^ :#\"'{\\[][^:#\"'{\\[]*: +[^ \"'{\\[#|>&*][^#\"]*:(\\s|\\z)")]
    private static partial Regex TextWithColon();

    private static string Reason(YamlException e) =>
        e.Message[(e.Message.IndexOf("): ", StringComparison.Ordinal) is var at and >= 0 ? at + 3 : 0)..].TrimEnd('.') + ".";

    private static DocumentNode ReadNode(IParser parser, string path, int depth, FaultList faults)
    {
        if (parser.TryConsume<AnchorAlias>(out var alias))
        {
            faults.Add((int)alias.Start.Line, path, $"'*{alias.Value}' repeats another value by alias.",
                "Aliases are not read: write the value out.");
            return new DocumentNode { Kind = NodeKind.Scalar, Line = (int)alias.Start.Line };
        }

        if (parser.TryConsume<Scalar>(out var scalar))
        {
            return new DocumentNode
            {
                Kind = NodeKind.Scalar,
                Line = (int)scalar.Start.Line,
                Place = (int)scalar.Start.Index..(int)scalar.End.Index,
                Raw = scalar.Value,
                Quoted = scalar.Style != ScalarStyle.Plain,
            };
        }

        if (depth >= DocumentReader.MaxDepth)
            throw new YamlException(parser.Current!.Start, parser.Current.End, $"nested deeper than {DocumentReader.MaxDepth} levels");
        if (parser.TryConsume<SequenceStart>(out var list))
        {
            var node = new DocumentNode { Kind = NodeKind.List, Line = (int)list.Start.Line };
            while (!parser.TryConsume<SequenceEnd>(out _))
                node.Elements.Add(ReadNode(parser, $"{path}[{node.Elements.Count}]", depth + 1, faults));
            return node;
        }

        return ReadMap(parser, path, depth, faults);
    }

    private static DocumentNode ReadMap(IParser parser, string path, int depth, FaultList faults)
    {
        var start = parser.Consume<MappingStart>();

        // A map of one key that stands without braces in a list in brackets has no place of its own.
        var node = new DocumentNode
        {
            Kind = NodeKind.Map,
            Line = (int)(start.Start.Index == 0 && parser.Accept<Scalar>(out var first) ? first.Start.Line : start.Start.Line)
        };
        while (!parser.TryConsume<MappingEnd>(out _))
        {
            var key = parser.Consume<Scalar>();
            var value = ReadNode(parser, DocumentPath.Join(path, key.Value), depth + 1, faults);
            DocumentPath.AddEntry(node, new DocumentEntry(key.Value, key.Value.Length > 0 ? (int)key.Start.Line : value.Line, value),
                path, faults);
        }

        return node;
    }
}
