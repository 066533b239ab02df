namespace Lamella.Fuzz.Tests;

/// <summary>Checks properties on the same values in every run. A failure prints the seed with which <c>Sample</c> shrinks it.</summary>
internal static class Seeded
{
    public static void ForAll<T>(this Gen<T> values, int count, Action<T> assert)
    {
        // CsCheck's seed decides only the first value.
        for (var i = 1u; i <= count; i++)
            values.Sample(assert, seed: new PCG(i, 0x9E3779B97F4A7C15 * i).ToString(), iter: 1, threads: 1);
    }

    /// <summary>Generates copies of a file in which bytes are replaced, inserted or removed, some of them by the ends of a range.</summary>
    public static Gen<byte[]> Damage(byte[] file)
    {
        var bytes = Gen.OneOf<byte[]>(Gen.Byte.Array[0, 4], Gen.OneOf(0, -1, int.MaxValue).Select(BitConverter.GetBytes),
            Gen.OneOf("-1", "0", "null", "[]", "{}", "1e999", "9223372036854775807").Select(Encoding.ASCII.GetBytes));
        return Gen.Select(Gen.Int[0, file.Length], Gen.Int[-1, 4], bytes).Array[1, 3].Select(edits => edits.Aggregate(file, Apply));
    }

    private static byte[] Apply(byte[] file, (int At, int Removed, byte[] Added) edit)
    {
        var (at, removed) = (Math.Min(edit.At, file.Length), edit.Removed is < 0 or > 2 ? edit.Added.Length : edit.Removed);
        return [.. file[..at], .. edit.Added, .. file[Math.Min(at + removed, file.Length)..]];
    }
}
