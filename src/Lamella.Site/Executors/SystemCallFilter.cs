using System.Buffers.Binary;

namespace Lamella.Site;

/// <summary>
/// Creates a seccomp filter for x86-64 in classic BPF with the system calls that a worker may use. Calls for training, scoring and checking
/// are allowed. Calls that only an attack needs end the worker with SIGSYS, so that the attempt is logged. All others fail as if this
/// kernel did not support them.
/// </summary>
/// <remarks>
/// The list comes from tracing rounds and scoring, with related calls that other versions of the C library use. The filter itself
/// denies new namespaces, so bubblewrap 0.6 is enough, although it lacks --disable-userns.
/// </remarks>
internal static class SystemCallFilter
{
    private const ushort Load = 0x20, And = 0x54, JumpIfEqual = 0x15, JumpIfAnyBit = 0x45, Return = 0x06;
    private const uint Kill = 0x80000000, Allow = 0x7FFF0000, Fail = 0x00050000, Done = 0, NotPermitted = 1, NoSuchFile = 2,
        NoSuchCall = 38;
    private const uint CallNumber = 0, Architecture = 4, FirstArgument = 16, SecondArgument = 24, FourthArgument = 40;
    private const uint X64 = 0xC000003E, SetProcessors = 203, Socket = 41, Unix = 1, Clone = 56, CloneThread = 0x00010000, MemoryMap = 9,
        SharedAnonymous = 0x21, Connect = 42, SocketPair = 53, SocketKind = 0xF, Stream = 1, Packets = 5, Fork = 57, Vfork = 58,
        CloneNamespaces = 0x7E020000;

    private enum Allowed : uint
    {
        // Reads and writes files that it sees.
        Read = 0, Write = 1, Open = 2, Close = 3, Stat = 4, Fstat = 5, Lstat = 6, Poll = 7, Lseek = 8, Ioctl = 16, Pread64 = 17, Pwrite64 =
            18, Readv = 19, Writev = 20, Access = 21,
        Pipe = 22, Select = 23, Dup = 32, Dup2 = 33, Sendfile = 40, Fcntl = 72, Flock = 73, Fsync = 74, Fdatasync = 75, Truncate =
            76, Ftruncate = 77, Getdents = 78, Getcwd = 79,
        Chdir = 80, Fchdir = 81, Rename = 82, Mkdir = 83, Rmdir = 84, Unlink = 87, Readlink = 89, Chmod = 90, Fchmod = 91, Umask =
            95, Statfs = 137, Fstatfs = 138, Getdents64 = 217,
        Fadvise64 = 221, Openat = 257, Mkdirat = 258, Newfstatat = 262, Unlinkat = 263, Renameat = 264, Readlinkat = 267, Fchmodat =
            268, Faccessat = 269, Pselect6 = 270, Ppoll = 271,
        Utimensat = 280, Eventfd2 = 290, Dup3 = 292, Pipe2 = 293, Preadv = 295, Pwritev = 296, Renameat2 = 316, CopyFileRange = 326, Statx =
            332, Faccessat2 = 439,

        // Uses memory of its own.
        Mprotect = 10, Munmap = 11, Brk = 12, Mremap = 25, Madvise = 28, GetMempolicy = 239,

        // Runs threads, and handles their signals and clocks.
        RtSigaction = 13, RtSigprocmask = 14, RtSigreturn = 15, SchedYield = 24, Pause = 34, Nanosleep = 35, Exit = 60, Wait4 = 61, Kill =
            62, RtSigtimedwait = 128, Sigaltstack = 131,
        SchedSetparam = 142, SchedGetparam = 143, SchedSetscheduler = 144, SchedGetscheduler = 145, SchedGetPriorityMax =
            146, SchedGetPriorityMin = 147, Prctl = 157, ArchPrctl = 158,
        Gettid = 186, Tkill = 200, Time = 201, Futex = 202, SchedGetaffinity = 204, SetTidAddress = 218, RestartSyscall =
            219, ClockGettime = 228, ClockGetres = 229, ClockNanosleep = 230,
        ExitGroup = 231, Tgkill = 234, SetRobustList = 273, Getcpu = 309, Getrandom = 318, Membarrier = 324, Rseq = 334,

        // Starts, and learns who and where it is.
        Getpid = 39, Execve = 59, Uname = 63, Gettimeofday = 96, Getrlimit = 97, Getrusage = 98, Sysinfo = 99, Times = 100, Getuid =
            102, Getgid = 104, Geteuid = 107, Getegid = 108,
        Getppid = 110, Getpgrp = 111, Getgroups = 115, Getresuid = 118, Getresgid = 120, Getpgid = 121, Getsid = 124, Prlimit64 = 302,
    }

    private enum Fatal : uint
    {
        // The memory of another process.
        Ptrace = 101, ProcessVmReadv = 310, ProcessVmWritev = 311, PidfdGetfd = 438,

        // Keys of the session that started the site.
        AddKey = 248, RequestKey = 249, Keyctl = 250,

        // Another view of the machine, and the kernel itself.
        PivotRoot = 155, Chroot = 161, Mount = 165, Umount2 = 166, InitModule = 175, KexecLoad = 246, Unshare = 272, PerfEventOpen =
            298, OpenByHandleAt = 304, Setns = 308,
        FinitModule = 313, Bpf = 321, Userfaultfd = 323, OpenTree = 428, MoveMount = 429, Fsopen = 430,
    }

    /// <summary>What NVIDIA's driver needs besides, by its users' reports.</summary>
    private enum ForCuda : uint
    {
        // Shares memory with the card, and pins it.
        Mmap = 9, Mincore = 27, Mlock = 149, Munlock = 150, Mbind = 237, SetMempolicy = 238, MemfdCreate = 319, Fallocate = 285,

        // Listens on a local socket, which nobody outside the sandbox can reach.
        Accept = 43, Sendto = 44, Recvfrom = 45, Sendmsg = 46, Recvmsg = 47, Shutdown = 48, Bind = 49, Listen = 50, Getsockname = 51,
        Setsockopt = 54, Getsockopt = 55, Accept4 = 288,

        // Waits for the card.
        EpollWait = 232, EpollCtl = 233, EpollPwait = 281, TimerfdCreate = 283, TimerfdSettime = 286, EpollCreate1 = 291,
    }

    /// <summary>Gets the filter in the kernel's format.</summary>
    /// <param name="forCuda">Whether the worker uses NVIDIA's driver.</param>
    public static byte[] Bytes(bool forCuda)
    {
        var program = Program(forCuda).ToList();
        var bytes = new byte[program.Count * 8];
        for (var i = 0; i < program.Count; i++)
        {
            var line = bytes.AsSpan(i * 8, 8);
            var (code, yes, no, value) = program[i];
            BinaryPrimitives.WriteUInt16LittleEndian(line, code);
            (line[2], line[3]) = (yes, no);
            BinaryPrimitives.WriteUInt32LittleEndian(line[4..], value);
        }

        return bytes;
    }

    /// <summary>Creates the program: code, lines to skip if true, lines to skip if false, value.</summary>
    private static IEnumerable<(ushort Code, byte True, byte False, uint Value)> Program(bool forCuda) =>
    [
        (Load, 0, 0, Architecture), (JumpIfEqual, 1, 0, X64), (Return, 0, 0, Kill),
        (Load, 0, 0, CallNumber),
        .. Enum.GetValues<Allowed>().SelectMany(call => Answer((uint)call, Allow)),
        .. Answer(Fork, RefuseProcess(forCuda)), .. Answer(Vfork, RefuseProcess(forCuda)),
        .. Enum.GetValues<Fatal>().SelectMany(call => Answer((uint)call, Kill)),
        .. forCuda ? CudaRules() : [],

        // .NET sets each thread's processors to the current ones, and does not start if that fails. Report success without a change.
        .. Answer(SetProcessors, Fail | Done),

        // The C library looks up names through a local socket, and works without it. Any other socket is network access.
        (JumpIfEqual, 0, 4, Socket), (Load, 0, 0, FirstArgument), (JumpIfEqual, 0, 1, Unix), (Return, 0, 0, Fail | NotPermitted),
        (Return, 0, 0, Kill),

        // New threads are allowed, new processes are not. The filter cannot see the arguments of clone3, so it reports that call as
        // missing; the C library then uses clone.
        (JumpIfEqual, 0, 6, Clone), (Load, 0, 0, FirstArgument), (JumpIfAnyBit, 0, 1, CloneThread), (Return, 0, 0, Allow),
        (JumpIfAnyBit, 0, 1, CloneNamespaces), (Return, 0, 0, Kill),
        (Return, 0, 0, RefuseProcess(forCuda)),

        // Shared memory belongs to no process, so no limit counts it.
        (JumpIfEqual, 0, 5, MemoryMap), (Load, 0, 0, FourthArgument), (And, 0, 0, SharedAnonymous), (JumpIfEqual, 0, 1, SharedAnonymous),
        (Return, 0, 0, Fail | NotPermitted), (Return, 0, 0, Allow),
        (Return, 0, 0, Fail | NoSuchCall),
    ];

    /// <summary>
    /// A socket's file in a visible folder would lead out of the sandbox. So nothing connects, and there are no datagrams, which need no
    /// connection. The driver looks for an optional service that way, and works without it.
    /// </summary>
    private static IEnumerable<(ushort Code, byte True, byte False, uint Value)> CudaRules() =>
    [
        .. Enum.GetValues<ForCuda>().SelectMany(call => Answer((uint)call, Allow)),
        .. Answer(Connect, Fail | NoSuchFile),
        (JumpIfEqual, 1, 0, SocketPair), (JumpIfEqual, 0, 9, Socket),
        (Load, 0, 0, FirstArgument), (JumpIfEqual, 1, 0, Unix), (Return, 0, 0, Kill),
        (Load, 0, 0, SecondArgument), (And, 0, 0, SocketKind), (JumpIfEqual, 2, 0, Stream), (JumpIfEqual, 1, 0, Packets),
        (Return, 0, 0, Fail | NotPermitted), (Return, 0, 0, Allow),
    ];

    /// <summary>
    /// For every user but root, NVIDIA's driver starts nvidia-modprobe to correct the owner of its devices, and goes on if that fails.
    /// Hiding that program would not do for a cluster, because only its nodes have it.
    /// </summary>
    private static uint RefuseProcess(bool forCuda) => forCuda ? Fail | NotPermitted : Kill;

    private static IEnumerable<(ushort Code, byte True, byte False, uint Value)> Answer(uint call, uint answer) =>
        [(JumpIfEqual, 0, 1, call), (Return, 0, 0, answer)];
}
