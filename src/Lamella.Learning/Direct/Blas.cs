using System.Runtime.InteropServices;

namespace Lamella.Learning;

/// <summary>
/// Multiplies matrices with the BLAS inside libtorch. The last bits of a product depend on how its operands are described, so this
/// describes them as libtorch does.
/// </summary>
internal static unsafe class Blas
{
    private static readonly nint Sgemm = FindSgemm();

    /// <summary>Gets whether this platform's libtorch multiplies with a routine that others can call.</summary>
    public static bool IsAvailable => Sgemm != 0;

    /// <summary>Computes result = a b + kept * result.</summary>
    public static void Multiply(Matrix a, Matrix b, Matrix result, float kept)
    {
        // BLAS writes column by column. The rows of a b are the columns of b' a'.
        if (result.Columns > 1)
            (a, b) = (b.Transpose(), a.Transpose());

        var (orderOfA, strideOfA) = Describe(a);
        var (orderOfB, strideOfB) = Describe(b);
        var rows = a.Rows;
        var columns = b.Columns;
        var terms = a.Columns;
        var factor = 1f;
        var sgemm =
            (delegate* unmanaged<byte*, byte*, int*, int*, int*, float*, float*, int*, float*, int*, float*, float*, int*, void>)Sgemm;
        sgemm(&orderOfA, &orderOfB, &rows, &columns, &terms, &factor, a.Start, &strideOfA, b.Start, &strideOfB, &kept, result.Start, &rows);
    }

    /// <summary>To BLAS, a matrix that is stored by columns is normal, and one that is stored by rows is transposed.</summary>
    private static (byte Order, int Stride) Describe(Matrix matrix)
    {
        if (matrix.IsTransposed || matrix.Values.Length == 1)
            return ((byte)'n', matrix.Rows);
        return ((byte)'t', matrix.Columns);
    }

    private static nint FindSgemm()
    {
        if (!OperatingSystem.IsLinux())
            return 0;

        var library = NativeLibrary.Load("torch_cpu", typeof(Tensor).Assembly, searchPath: null);
        return NativeLibrary.TryGetExport(library, "sgemm_", out var routine) ? routine : 0;
    }
}
