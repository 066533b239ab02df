using System.Buffers.Binary;
using System.Numerics;

namespace Lamella.Pathology;

/// <summary>
/// Reads a Python pickle as data. It imports and calls nothing: a name stays a <see cref="Name"/>, and a call stays a <see cref="Call"/>.
/// Tuples and lists become lists, integers <see cref="long"/>. The number of bytes and of operations is limited.
/// </summary>
internal sealed class PickleReader
{
    // A model with 10,000 tensors takes about 2 MB and 400,000 operations.
    private const int MaxBytes = 16 << 20, MaxOperations = 2_000_000;

    private readonly Stream stream;
    private readonly List<object?> stack = [];
    private readonly Stack<int> marks = [];
    private readonly Dictionary<long, object?> memo = [];
    private long bytesLeft = MaxBytes;

    private PickleReader(Stream stream) => this.stream = stream;

    /// <summary>Reads one pickle, and leaves the stream behind it.</summary>
    /// <exception cref="InvalidDataException">It is invalid or too large.</exception>
    /// <exception cref="EndOfStreamException">It is truncated.</exception>
    public static object? Read(Stream stream)
    {
        var reader = new PickleReader(stream);
        for (var count = 0; count < MaxOperations; count++)
        {
            var operation = (char)reader.ReadNumber(1);
            if (operation == '.')
                return reader.Pop();
            reader.Apply(operation);
        }

        throw TooLarge();
    }

    private void Apply(char operation)
    {
        switch (operation)
        {
            // The protocol's number, the length of a frame and the state of an object say nothing about tensors.
            case '\x80' or '\x95':
                _ = ReadBytes(operation == '\x80' ? 1 : 8);
                break;
            case 'b':
                _ = Pop();
                break;
            case '(':
                marks.Push(stack.Count);
                break;
            case 'q' or 'r' or '\x94':
                memo[operation == '\x94' ? memo.Count : ReadNumber(operation == 'q' ? 1 : 4)] = Top;
                break;
            case 'a' or 'e' or '\x90' or 's' or 'u':
                var items = operation switch { 'a' => Pop(1), 's' => Pop(2), _ => PopToMark() };
                (Top switch { List<object?> list => list, Call call => call.Items, _ => throw Invalid() }).AddRange(items);
                break;
            default:
                stack.Add(ReadValue(operation));
                break;
        }
    }

    private object? ReadValue(char operation) => operation switch
    {
        'N' => null,
        '\x88' or '\x89' => operation == '\x88',
        'K' => ReadNumber(1),
        'M' => ReadNumber(2),
        'J' => (long)(int)ReadNumber(4),
        '\x8a' => new BigInteger(ReadBytes(ReadNumber(1))) is var big && big.GetBitLength() < 64 ? (object)(long)big : big,
        'G' => BinaryPrimitives.ReadDoubleBigEndian(ReadBytes(8)),
        'X' or 'T' => Encoding.UTF8.GetString(ReadBytes(ReadNumber(4))),
        '\x8c' or 'U' => Encoding.UTF8.GetString(ReadBytes(ReadNumber(1))),
        'B' or 'C' => ReadBytes(ReadNumber(operation == 'C' ? 1 : 4)),
        ')' or ']' or '\x8f' => new List<object?>(),
        '\x85' or '\x86' or '\x87' => Pop(operation - '\x84'),
        't' or '\x91' => PopToMark(),
        '}' => new Call(new Name("builtins", "dict"), []),
        'h' or 'j' => memo.TryGetValue(ReadNumber(operation == 'h' ? 1 : 4), out var known) ? known : throw Invalid(),
        'c' => new Name(ReadLine(), ReadLine()),
        '\x93' => Pop(2) is [string module, string member] ? new Name(module, member) : throw Invalid(),
        'R' or '\x81' => Pop(2) is [var function, List<object?> arguments] ? new Call(function as Name, arguments) : throw Invalid(),
        'Q' => Pop(),
        _ => throw new InvalidDataException($"its pickle has the unsupported operation 0x{(int)operation:X2}"),
    };

    private object? Top => stack.Count > 0 ? stack[^1] : throw Invalid();

    private object? Pop() => Pop(1)[0];

    private List<object?> PopToMark() => Pop(marks.TryPop(out var mark) ? stack.Count - mark : -1);

    private List<object?> Pop(int count)
    {
        var items = count >= 0 && count <= stack.Count ? stack.GetRange(stack.Count - count, count) : throw Invalid();
        stack.RemoveRange(stack.Count - count, count);
        return items;
    }

    private long ReadNumber(int bytes)
    {
        Span<byte> number = stackalloc byte[sizeof(long)];
        Spend(bytes);
        stream.ReadExactly(number[..bytes]);
        return BinaryPrimitives.ReadInt64LittleEndian(number);
    }

    private byte[] ReadBytes(long count)
    {
        Spend(count);
        var bytes = new byte[count];
        stream.ReadExactly(bytes);
        return bytes;
    }

    private string ReadLine()
    {
        var line = new StringBuilder();
        for (char next; (next = (char)ReadNumber(1)) != '\n';)
            line.Append(next);
        return line.ToString();
    }

    private void Spend(long bytes) => bytesLeft = bytes <= bytesLeft ? bytesLeft - bytes : throw TooLarge();

    private static InvalidDataException Invalid() => new("its pickle is invalid");

    private static InvalidDataException TooLarge() => new("its pickle is too large; it may contain NumPy arrays instead of tensors");

    /// <summary>A class or function that the pickle names.</summary>
    internal sealed record Name(string Module, string Member);

    /// <summary>An object that Python would create by a call.</summary>
    /// <param name="function">Null if it is itself the result of a call.</param>
    internal sealed class Call(Name? function, List<object?> arguments)
    {
        public Name? Function => function;

        public List<object?> Arguments => arguments;

        /// <summary>Gets what was added to the object; for a dictionary, keys and values in turn.</summary>
        public List<object?> Items { get; } = [];
    }
}
