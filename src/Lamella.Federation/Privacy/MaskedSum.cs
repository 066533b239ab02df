using System.Runtime.InteropServices;

namespace Lamella.Federation;

/// <summary>Adds the masked files of all sites of a round, a block at a time. The sum is exact or refused.</summary>
/// <param name="files">Each reads a file's bytes from an offset.</param>
internal sealed class MaskedSum(IReadOnlyList<Action<Span<byte>, long>> files)
{
    private const int BlockValues = MaskedWriter.BlockWords - 1;

    private ulong[] sum = [], words = [];

    /// <summary>Reads the sums of consecutive values.</summary>
    /// <exception cref="LamellaException">The masks do not cancel (<see cref="ErrorCodes.SumInvalid"/>).</exception>
    public void Read(Span<double> values, long first)
    {
        while (!values.IsEmpty)
        {
            var (block, place) = Math.DivRem(first, BlockValues);
            var (count, marker) = ((int)Math.Min(values.Length, BlockValues - place), place == 0 ? 1 : 0);
            var added = Add((block * MaskedWriter.BlockWords) + place + 1 - marker, marker + count);
            if (marker == 1 && added[0] != (ulong)files.Count)
                throw new LamellaException(ErrorCodes.SumInvalid,
                    "The masks of the round do not cancel: a file is missing, damaged, or belongs to another round.",
                    "Compare the sites' ledgers, then propose the study again: ./lamella ledger verify FILE --against OTHER");
            for (var i = 0; i < count; i++)
                values[i] = FixedPoint.Decode(added[marker + i]);
            values = values[count..];
            first += count;
        }
    }

    private Span<ulong> Add(long firstWord, int count)
    {
        if (sum.Length < count)
            (sum, words) = (new ulong[count], new ulong[count]);
        var added = sum.AsSpan(0, count);
        added.Clear();
        foreach (var read in files)
        {
            read(MemoryMarshal.AsBytes(words.AsSpan(0, count)), firstWord * sizeof(ulong));
            MaskedWriter.Add(added, words);
        }

        return added;
    }
}
