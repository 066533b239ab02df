using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Lamella.Viewer;

/// <summary>
/// Makes the kernel refuse new network sockets to this process, all its threads and its children, for good (seccomp(2)). Sockets that are
/// open stay so; local ones, and the kind with which a sandbox is set up, can still be made.
/// </summary>
internal static class NetworkLock
{
    private const ulong Load = 0x20, JumpIfEqual = 0x15, JumpIfAtLeast = 0x35, Return = 0x06;
    private const uint Allow = 0x7FFF0000, Refuse = 0x00050000 | 13, CallNumber = 0, Architecture = 4, FirstArgument = 16;
    private const uint X64 = 0xC000003E, X32Calls = 0x40000000, CreateSocket = 41, CreateRing = 425, Unix = 1, Netlink = 16;
    private const int ProcessControl = 157, NoNewPrivileges = 38, Seccomp = 317, SetFilter = 1, AllThreads = 1;

    /// <summary>The filter in classic BPF. Rings could open sockets without the call for it.</summary>
    private static readonly ulong[] Filter =
    [
        Line(Load, Architecture), Line(JumpIfEqual, X64, no: 7),
        Line(Load, CallNumber), Line(JumpIfAtLeast, X32Calls, yes: 5), Line(JumpIfEqual, CreateRing, yes: 4),
        Line(JumpIfEqual, CreateSocket, no: 4),
        Line(Load, FirstArgument), Line(JumpIfEqual, Unix, yes: 2), Line(JumpIfEqual, Netlink, yes: 1),
        Line(Return, Refuse), Line(Return, Allow),
    ];

    /// <summary>Closes the network, and returns whether a socket is now refused.</summary>
    public static bool TryClose()
    {
        if (!OperatingSystem.IsLinux() || RuntimeInformation.ProcessArchitecture != System.Runtime.InteropServices.Architecture.X64)
            return false;
        var lines = GCHandle.Alloc(Filter, GCHandleType.Pinned);
        var program = GCHandle.Alloc(new long[] { Filter.Length, lines.AddrOfPinnedObject() }, GCHandleType.Pinned);
        _ = Call(ProcessControl, NoNewPrivileges, 1, 0, 0, 0);
        _ = Call(Seccomp, SetFilter, AllThreads, program.AddrOfPinnedObject(), 0, 0);
        program.Free();
        lines.Free();
        try
        {
            new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp).Dispose();
            return false;
        }
        catch (SocketException)
        {
            return true;
        }
    }

    /// <param name="yes">Lines to skip if the test is true.</param>
    /// <param name="no">Lines to skip if it is false.</param>
    private static ulong Line(ulong code, uint value, ulong yes = 0, ulong no = 0) =>
        code | (yes << 16) | (no << 24) | ((ulong)value << 32);

    [DllImport("libc", EntryPoint = "syscall")]
    private static extern long Call(long number, long first, long second, long third, long fourth, long fifth);
}
