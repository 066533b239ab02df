using System.Buffers.Binary;
using static Lamella.Testing.MaskedFiles;

namespace Lamella.Federation.Tests;

public sealed class MaskTests
{
    [Theory]
    [InlineData(2, 1)]
    [InlineData(3, 65_535)]
    [InlineData(3, 140_001)]
    [InlineData(8, 65_536)]
    [InlineData(40, 333)]
    public void Masked_sums_equal_plain_ones_bit_for_bit(int sites, int count)
    {
        var values = Draw(sites, count);
        var plain = Enumerable.Range(0, count).Select(i =>
            values.Sum(v => (long)Math.Round(v[i] * (1 << 27))) / (double)(1 << 27)).ToArray();

        var files = Mask(values);

        Assert.All(files, file => Assert.Equal(MaskedWriter.GetLength(count), file.Length));
        Assert.True(plain.AsSpan().SequenceEqual(Add(files, count)));
        Assert.True(plain.AsSpan(count / 3).SequenceEqual(Add(files, count - (count / 3), count / 3)));
    }

    [Fact]
    public void A_missing_file_or_one_of_another_context_is_refused()
    {
        var (values, other) = (Draw(4, 50), LedgerBuilder.CreateBlobName("another model"));
        var files = Mask(values);

        Assert.ThrowsCode(ErrorCodes.SumInvalid, () => Add(files.Skip(1), 50));
        Assert.ThrowsCode(ErrorCodes.SumInvalid, () => Add([Mask(values, other)[0], .. files.Skip(1)], 50));
        Assert.Equal(files, Mask(values));
    }

    [Fact]
    public void A_mask_is_AES_in_counter_mode_under_the_key_that_the_manual_describes()
    {
        const int Count = 70_000;
        var (lower, higher) = (Sites(2)[0], Sites(2)[1]);
        using ECDiffieHellman first = Import(lower), second = Import(higher);
        using var aes = Aes.Create();
        aes.Key = HKDF.DeriveKey(HashAlgorithmName.SHA256, second.DeriveRawSecretAgreement(first.PublicKey), 32,
            Convert.FromHexString(Context),
            [.. "lamella-mask-1"u8, .. first.ExportSubjectPublicKeyInfo(), .. second.ExportSubjectPublicKeyInfo()]);

        var files = Mask([[.. Enumerable.Repeat(-1.5, Count)], new double[Count]]);

        foreach (var word in new[] { 0, 1, 2, 8191, 8192, 65_535, 65_536, Count + 1 })
        {
            var counter = new byte[16];
            BinaryPrimitives.WriteUInt128BigEndian(counter, (UInt128)(word / 2));
            var mask = BinaryPrimitives.ReadUInt64LittleEndian(aes.EncryptEcb(counter, PaddingMode.None).AsSpan(8 * (word % 2)));
            var isMarker = word % 65_536 == 0;
            Assert.Equal((isMarker ? 1 : unchecked((ulong)(-3L << 26))) + mask, BitConverter.ToUInt64(files[0], 8 * word));
            Assert.Equal((isMarker ? 1UL : 0) - mask, BitConverter.ToUInt64(files[1], 8 * word));
        }

        static ECDiffieHellman Import(SiteId site) =>
            ECDiffieHellman.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = SecretOf(site) });
    }

    /// <summary>The scheme's algebra, modulo 3 and over all masks, with the signs that the real files have.</summary>
    [Fact]
    public void The_coordinator_and_one_hospital_see_the_same_for_all_inputs_of_the_others_with_equal_sum()
    {
        int[] field = [0, 1, 2];
        string ViewOf(int a, int b, int c) => string.Join(' ', (
            from ab in field
            from ac in field
            from bc in field
            select $"{ab}{ac}{(a + ab + ac) % 3}{(b - ab + bc + 3) % 3}{(c - ac - bc + 6) % 3}").Order());

        var views = (from b in field from c in field select (Sum: (b + c) % 3, View: ViewOf(1, b, c))).Distinct().ToList();

        Assert.Equal(field, views.Select(v => v.Sum).Order());
        Assert.Equal(3, views.DistinctBy(v => v.View).Count());
    }

    [Theory]
    [InlineData(double.NaN)]
    [InlineData(double.NegativeInfinity)]
    [InlineData(FixedPoint.MaxValue)]
    public void A_value_that_cannot_be_summed_is_refused_and_never_clipped(double value) =>
        Assert.ThrowsCode(ErrorCodes.TrainingDiverged, () => Mask([[1, value], [1, 1]]));

    [Fact]
    public void The_largest_values_of_the_most_hospitals_do_not_wrap_and_large_sums_are_split()
    {
        var largest = FixedPoint.Encode(Math.BitDecrement((float)FixedPoint.MaxValue) - 1);
        Assert.Equal(FixedPoint.MaxSites * FixedPoint.Decode(largest), FixedPoint.Decode(FixedPoint.MaxSites * largest));
        Assert.Equal(3e14 + 0.25, FixedPoint.Join(Add(Mask([FixedPoint.Split(7e14), FixedPoint.Split(0.25 - 4e14)]), 2)));
    }

    [Fact]
    public void Only_a_point_on_the_curve_is_a_key()
    {
        using var other = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP384);
        var bent = Convert.FromBase64String(PublicKeyOf(Sites(1)[0]));
        bent[^1] ^= 1;

        Assert.True(MaskKey.IsPublicKey(PublicKeyOf(Sites(1)[0])));
        Assert.All(["?", "AAAA", Convert.ToBase64String(bent), Convert.ToBase64String(other.ExportSubjectPublicKeyInfo())],
            text => Assert.False(MaskKey.IsPublicKey(text)));
    }

    private static double[][] Draw(int sites, int count)
    {
        var random = new RandomStream(3, "masks", Purposes.Synthetic, 0);
        return [.. Enumerable.Range(0, sites).Select(_ => Enumerable.Range(0, count).Select(_ => 1000 * random.NextGaussian()).ToArray())];
    }
}
