using System.Numerics;

namespace Lamella.Federation;

/// <summary>
/// Stands in for Windows' key agreement on P-256, which Wine 8 lacks and masks need. In the build of check-wine.sh, it hides .NET's class
/// of the same name. It checks no input and its time depends on the key, so it must never protect real data.
/// </summary>
internal sealed class ECDiffieHellman : IDisposable
{
    private const string KeyPrefix = "3059301306072a8648ce3d020106082a8648ce3d03010703420004";
    private const int NumberBytes = 32;

    private static readonly BigInteger Prime = Parse("ffffffff00000001000000000000000000000000ffffffffffffffffffffffff");

    private static readonly Point Generator = new(
        Parse("6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296"),
        Parse("4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5"));

    private BigInteger secret;
    private Point? point;

    public ECDiffieHellman PublicKey => this;

    public static ECDiffieHellman Create(ECParameters parameters = default) => new() { secret = Read(parameters.D) };

    public byte[] ExportSubjectPublicKeyInfo()
    {
        point ??= Multiply(Generator);
        return [.. Convert.FromHexString(KeyPrefix), .. Write(point.X), .. Write(point.Y)];
    }

    public void ImportSubjectPublicKeyInfo(ReadOnlySpan<byte> key, out int count)
    {
        var coordinates = key[^(2 * NumberBytes)..];
        point = new Point(Read(coordinates[..NumberBytes]), Read(coordinates[NumberBytes..]));
        count = key.Length;
    }

    public byte[] DeriveRawSecretAgreement(ECDiffieHellman other) => Write(Multiply(other.point!).X);

    public void Dispose()
    {
    }

    /// <summary>Multiplies a point by the secret: doubles for each bit after the first, and adds where it is set.</summary>
    private Point Multiply(Point start)
    {
        var sum = start;
        for (var bit = (int)secret.GetBitLength() - 2; bit >= 0; bit--)
        {
            sum = Add(sum, sum);
            if (!(secret >> bit).IsEven)
                sum = Add(sum, start);
        }

        return sum;
    }

    /// <summary>Adds two points of y^2 = x^3 - 3x + b, along their tangent or chord.</summary>
    private static Point Add(Point a, Point b)
    {
        var slope = a == b ? Divide((3 * a.X * a.X) - 3, 2 * a.Y) : Divide(b.Y - a.Y, b.X - a.X);
        var x = Reduce((slope * slope) - a.X - b.X);
        return new Point(x, Reduce((slope * (a.X - x)) - a.Y));
    }

    // By Fermat's little theorem, b^(p - 2) is the inverse of b.
    private static BigInteger Divide(BigInteger a, BigInteger b) => Reduce(a * BigInteger.ModPow(b, Prime - 2, Prime));

    private static BigInteger Reduce(BigInteger number) => ((number % Prime) + Prime) % Prime;

    private static BigInteger Parse(string hex) => Read(Convert.FromHexString(hex));

    private static BigInteger Read(ReadOnlySpan<byte> bytes) => new(bytes, isUnsigned: true, isBigEndian: true);

    private static byte[] Write(BigInteger number)
    {
        var bytes = number.ToByteArray(isUnsigned: true, isBigEndian: true);
        return [.. new byte[NumberBytes - bytes.Length], .. bytes];
    }

    private sealed record Point(BigInteger X, BigInteger Y);
}
