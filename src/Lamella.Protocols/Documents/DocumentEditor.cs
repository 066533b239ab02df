using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Lamella.Protocols;

/// <summary>Changes one value in the text of a valid YAML or JSON document. All other keys and all comments stay.</summary>
internal sealed class DocumentEditor
{
    private readonly string text;
    private readonly string newLine;
    private readonly bool isJson;

    private DocumentEditor(string text)
    {
        this.text = YamlDocumentReader.WithPlainSpaces(text);
        newLine = text.Contains("\r\n") ? "\r\n" : "\n";
        isJson = DocumentReader.IsJson(text);
    }

    /// <param name="path">The keys that lead to the value, with dots between them. Those that are missing are added.</param>
    /// <param name="value">The value as JSON on one line, which is also YAML.</param>
    /// <returns>The changed text; null if its layout cannot be followed, as in JSON with comments.</returns>
    public static string? Set(string text, string path, string value)
    {
        try
        {
            var editor = new DocumentEditor(text);
            var parser = new Parser(new StringReader(editor.text));
            parser.Consume<StreamStart>();
            parser.Consume<DocumentStart>();
            return editor.SetInMap(parser, path.Split('.'), value);
        }
        catch (YamlException)
        {
            return null;
        }
    }

    private string SetInMap(Parser parser, string[] keys, string value)
    {
        var map = parser.Consume<MappingStart>();
        Scalar? last = null;
        var end = (int)map.Start.Index + 1;
        while (!parser.Accept<MappingEnd>(out _))
        {
            last = parser.Consume<Scalar>();
            var isWanted = last.Value == keys[0];
            if (isWanted && keys.Length > 1 && parser.Accept<MappingStart>(out _))
                return SetInMap(parser, keys[1..], value);
            end = Math.Max(SkipValue(parser), text.IndexOf(':', (int)last.End.Index) + 1);
            if (isWanted)
                return Replace(last, end, WriteEntry(keys, value));
        }

        var entry = WriteEntry(keys, value);
        if (map.Style == MappingStyle.Flow)
            return text.Insert(end, last is null ? entry : $", {entry}");
        var endOfLine = text.IndexOfAny(['\r', '\n'], end);
        return text.Insert(endOfLine < 0 ? text.Length : endOfLine, newLine + IndentOf(last!) + entry);
    }

    /// <summary>Reads past a value, and gets the position after its last character.</summary>
    private int SkipValue(Parser parser)
    {
        if (parser.TryConsume<Scalar>(out var scalar))
            return text.AsSpan(0, (int)scalar.End.Index).TrimEnd().Length;
        var hasBrackets = parser.Consume<NodeEvent>() is MappingStart { Style: MappingStyle.Flow }
            or SequenceStart { Style: SequenceStyle.Flow };
        var end = 0;
        while (parser.Accept<NodeEvent>(out _))
            end = SkipValue(parser);
        var closing = parser.Consume<ParsingEvent>();
        return hasBrackets ? (int)closing.Start.Index + 1 : end;
    }

    /// <summary>Replaces a key with its value. Comments within the old value move to the lines above the key.</summary>
    private string Replace(Scalar key, int end, string entry)
    {
        var start = (int)key.Start.Index;
        var startOfLine = text.LastIndexOf('\n', start) + 1;
        var comments = string.Concat(FindComments(start, end).Select(comment => $"{IndentOf(key)}# {comment}{newLine}"));
        return text[..startOfLine] + comments + text[startOfLine..start] + entry + text[end..];
    }

    private IEnumerable<string> FindComments(int start, int end)
    {
        var scanner = new Scanner(new StringReader(text), skipComments: false);
        while (scanner.MoveNext())
        {
            if (scanner.Current is YamlDotNet.Core.Tokens.Comment comment && comment.Start.Index >= start && comment.Start.Index < end)
                yield return comment.Value;
        }
    }

    private string WriteEntry(string[] keys, string value)
    {
        var key = isJson ? $"\"{keys[0]}\"" : keys[0];
        return keys.Length == 1 ? $"{key}: {value}" : $"{key}: {{{WriteEntry(keys[1..], value)}}}";
    }

    private static string IndentOf(Scalar key) => new(' ', (int)key.Start.Column - 1);
}
