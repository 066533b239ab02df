using System.Collections.Frozen;
using System.Reflection;

namespace Lamella.Federation;

/// <summary>Checks codes from other processes against <see cref="ErrorCodes"/>: an invented code could carry patient data.</summary>
internal static class KnownCodes
{
    private static readonly FrozenSet<string> All =
        typeof(ErrorCodes).GetFields(BindingFlags.Public | BindingFlags.Static).Select(f => (string)f.GetRawConstantValue()!)
            .ToFrozenSet(StringComparer.Ordinal);

    /// <summary>Gets whether a code is in <see cref="ErrorCodes"/>.</summary>
    public static bool Contains(string code) => All.Contains(code);
}
