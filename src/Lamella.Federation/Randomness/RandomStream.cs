using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Avx2 = System.Runtime.Intrinsics.X86.Avx2;

namespace Lamella.Federation;

/// <summary>
/// The random generator: Philox4x32-10 (Salmon et al. 2011, "Parallel random numbers: as easy as 1, 2, 3"), or AES-256 in counter mode
/// under a site's secret. A stream depends only on (seed, site, purpose, step), so that the order of execution cannot change a result.
/// </summary>
internal struct RandomStream
{
    private const uint M0 = 0xD2511F53, M1 = 0xCD9E8D57, W0 = 0x9E3779B9, W1 = 0xBB67AE85;
    private const int MinBlocks = 4, MaxBlocks = 256, BlockBytes = 16, Rounds = 10;

    private readonly uint key0, key1, step0, step1;
    private readonly Aes? cipher;
    private byte[]? drawn;
    private int used;
    private ulong counter;
    private uint r0, r1, r2, r3;
    private int left;

    /// <summary>Opens a stream at its start.</summary>
    /// <param name="site">The site; empty for draws that all sites share.</param>
    /// <param name="purpose">The purpose; see <see cref="Purposes"/>.</param>
    /// <param name="step">Step, epoch or layer within the purpose.</param>
    public RandomStream(ulong seed, string site, string purpose, ulong step)
    {
        // The key is a hash of the names; the step is part of the counter, so that streams of neighbouring steps are disjoint.
        Span<byte> digest = stackalloc byte[32];
        SHA256.HashData(Encoding.UTF8.GetBytes($"lamella-stream-1\n{seed}\n{site}\n{purpose}"), digest);
        (key0, key1) = (BinaryPrimitives.ReadUInt32LittleEndian(digest), BinaryPrimitives.ReadUInt32LittleEndian(digest[4..]));
        (step0, step1) = ((uint)step, (uint)(step >> 32));
        counter = 0;
        (r0, r1, r2, r3, left) = (0, 0, 0, 0, 0);
    }

    /// <summary>Opens a stream of a site.</summary>
    public RandomStream(ulong seed, SiteId site, string purpose, ulong step)
        : this(seed, site.Value, purpose, step)
    {
    }

    /// <summary>
    /// Opens a stream from a key made with <see cref="KeyOf"/>, without hashing, for loops that open one stream per step.
    /// </summary>
    public RandomStream(ulong key, ulong step)
    {
        (key0, key1, step0, step1) = ((uint)key, (uint)(key >> 32), (uint)step, (uint)(step >> 32));
        counter = 0;
        (r0, r1, r2, r3, left) = (0, 0, 0, 0, 0);
    }

    internal RandomStream(DrawKey key, ulong step)
        : this(key.Number, step) => cipher = key.Cipher;

    public static ulong KeyOf(ulong seed, string site, string purpose)
    {
        var stream = new RandomStream(seed, site, purpose, 0);
        return stream.key0 | ((ulong)stream.key1 << 32);
    }

    /// <summary>Draws 32 uniform bits.</summary>
    public uint NextUInt32()
    {
        if (left == 0)
            Refill();
        return left-- switch { 4 => r0, 3 => r1, 2 => r2, _ => r3 };
    }

    /// <summary>Draws 64 uniform bits.</summary>
    public ulong NextUInt64() => NextUInt32() | ((ulong)NextUInt32() << 32);

    /// <summary>Draws a uniform number in [0, 1) with 53 bits.</summary>
    public double NextDouble() => (NextUInt64() >> 11) * (1.0 / (1UL << 53));

    /// <summary>Draws a uniform integer in [0, <paramref name="bound"/>), unbiased (Lemire 2019).</summary>
    public int NextInt(int bound)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(bound);
        var product = (ulong)NextUInt32() * (uint)bound;
        if ((uint)product < (uint)bound)
        {
            var threshold = (uint)-bound % (uint)bound;
            while ((uint)product < threshold)
                product = (ulong)NextUInt32() * (uint)bound;
        }

        return (int)(product >> 32);
    }

    /// <summary>Draws from a standard normal distribution (Box and Muller 1958, cosine branch).</summary>
    public double NextGaussian()
    {
        var u = 1.0 - NextDouble();
        return Math.Sqrt(-2.0 * Math.Log(u)) * Math.Cos(2.0 * Math.PI * NextDouble());
    }

    /// <summary>Shuffles in place (Fisher and Yates).</summary>
    public void Shuffle<T>(Span<T> items)
    {
        for (var i = items.Length - 1; i > 0; i--)
        {
            var j = NextInt(i + 1);
            (items[i], items[j]) = (items[j], items[i]);
        }
    }

    /// <summary>Draws the same numbers as a call of <see cref="NextUInt32"/> for each place, but faster.</summary>
    internal void Fill(Span<uint> target)
    {
        const int FourBlocks = 16;
        var at = 0;
        while (at < target.Length)
        {
            if (Avx2.IsSupported && cipher is null && left == 0 && target.Length - at >= FourBlocks)
            {
                DrawFourBlocks(target.Slice(at, FourBlocks));
                at += FourBlocks;
            }
            else
            {
                target[at++] = NextUInt32();
            }
        }
    }

    /// <summary>Does the work of <see cref="Refill"/> for four counters at once. Each word is the lower half of a lane.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void DrawFourBlocks(Span<uint> target)
    {
        var c0 = Vector256.Create(counter, counter + 2, counter + 1, counter + 3);
        var c1 = c0 >>> 32;
        var c2 = Vector256.Create((ulong)step0);
        var c3 = Vector256.Create((ulong)step1);
        var k0 = Vector256.Create((ulong)key0);
        var k1 = Vector256.Create((ulong)key1);
        counter += 4;
        for (var round = 0; round < Rounds; round++)
        {
            var p0 = Avx2.Multiply(Vector256.Create(M0), c0.AsUInt32());
            var p1 = Avx2.Multiply(Vector256.Create(M1), c2.AsUInt32());
            c0 = (p1 >>> 32) ^ c1 ^ k0;
            c1 = p1;
            c2 = (p0 >>> 32) ^ c3 ^ k1;
            c3 = p0;
            k0 += Vector256.Create((ulong)W0);
            k1 += Vector256.Create((ulong)W1);
        }

        // Unpacking takes the first and third lanes, then the second and fourth. The counters above are ordered for this.
        var lowerHalf = Vector256.Create((ulong)uint.MaxValue);
        var firstWords = (c0 & lowerHalf) | (c1 << 32);
        var lastWords = (c2 & lowerHalf) | (c3 << 32);
        Avx2.UnpackLow(firstWords, lastWords).AsUInt32().CopyTo(target);
        Avx2.UnpackHigh(firstWords, lastWords).AsUInt32().CopyTo(target[Vector256<uint>.Count..]);
    }

    private void Refill()
    {
        if (cipher is not null)
        {
            NextBlock(cipher);
            return;
        }

        uint c0 = (uint)counter, c1 = (uint)(counter >> 32), c2 = step0, c3 = step1, k0 = key0, k1 = key1;
        counter++;
        for (var round = 0; round < Rounds; round++)
        {
            var p0 = (ulong)M0 * c0;
            var p1 = (ulong)M1 * c2;
            (c0, c1, c2, c3) = ((uint)(p1 >> 32) ^ c1 ^ k0, (uint)p1, (uint)(p0 >> 32) ^ c3 ^ k1, (uint)p0);
            k0 += W0;
            k1 += W1;
        }

        (r0, r1, r2, r3, left) = (c0, c1, c2, c3, 4);
    }

    /// <summary>
    /// Computes the next blocks of the cipher's stream: the encrypted pairs of step and counter. The batches grow with demand.
    /// </summary>
    private void NextBlock(Aes cipher)
    {
        if (drawn is null || used == drawn.Length)
        {
            var blocks = Math.Min(MaxBlocks, drawn is null ? MinBlocks : 2 * drawn.Length / BlockBytes);
            var counters = new byte[blocks * BlockBytes];
            for (var i = 0; i < counters.Length; i += BlockBytes)
            {
                BinaryPrimitives.WriteUInt64LittleEndian(counters.AsSpan(i), step0 | ((ulong)step1 << 32));
                BinaryPrimitives.WriteUInt64LittleEndian(counters.AsSpan(i + sizeof(ulong)), counter++);
            }

            (drawn, used) = (cipher.EncryptEcb(counters, PaddingMode.None), 0);
        }

        var block = drawn.AsSpan(used, BlockBytes);
        used += BlockBytes;
        (r0, r1, r2, r3, left) = (BinaryPrimitives.ReadUInt32LittleEndian(block), BinaryPrimitives.ReadUInt32LittleEndian(block[4..]),
            BinaryPrimitives.ReadUInt32LittleEndian(block[8..]), BinaryPrimitives.ReadUInt32LittleEndian(block[12..]), 4);
    }
}
