namespace Lamella.Federation;

/// <summary>A key that opens one random stream per step, with the public generator or with AES under a secret.</summary>
internal readonly struct DrawKey
{
    internal DrawKey(ulong number) => Number = number;

    internal DrawKey(Aes cipher) => Cipher = cipher;

    /// <summary>Gets the key of the public generator.</summary>
    internal ulong Number { get; }

    /// <summary>Gets the cipher; null: the public generator draws.</summary>
    internal Aes? Cipher { get; }

    /// <summary>Opens the stream of a step at its start.</summary>
    public RandomStream Open(ulong step) => new(this, step);
}
