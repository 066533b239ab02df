using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>
/// ONNX Runtime multiplies bytes with Intel's AMX. Linux then saves 8 KB more with each signal to that thread, which overflows the stack
/// that .NET has for signals. A null reference, as a damaged file causes in a library, would end the process instead of being caught.
/// </summary>
internal static unsafe class SignalStack
{
    private const int Bytes = 64 << 10;

    [ThreadStatic]
    private static byte[]? stack;

    /// <summary>Gives the calling thread a larger stack for signals, for as long as it lives.</summary>
    public static void Enlarge()
    {
        if (stack is not null || !OperatingSystem.IsLinux())
            return;

        stack = GC.AllocateUninitializedArray<byte>(Bytes, pinned: true);
        var description = new Description(Marshal.UnsafeAddrOfPinnedArrayElement(stack, 0), Flags: 0, Bytes);
        if (SetStack(&description, earlier: null) != 0)
            throw new InvalidOperationException("The stack for signals cannot be set.");
    }

    [DllImport("libc", EntryPoint = "sigaltstack")]
    private static extern int SetStack(Description* description, Description* earlier);

    /// <summary>The <c>stack_t</c> of Linux.</summary>
    private readonly record struct Description(nint Start, int Flags, nuint Size);
}
