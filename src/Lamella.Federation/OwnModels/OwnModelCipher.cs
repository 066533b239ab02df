namespace Lamella.Federation;

/// <summary>
/// Encrypts a hospital's own model for the hospitals of a study. The coordinator passes the file on, and has none of their keys.
/// </summary>
/// <remarks>
/// The file has a public key that is used once, the model's key for each recipient, and the model. All are encrypted with AES-256-GCM.
/// Each key encrypts one message, so the nonce is zero. The sender's signed statement names the file's hash, which proves its origin.
/// </remarks>
internal static class OwnModelCipher
{
    /// <summary>The secret random bytes that a file needs: for the sender's key, and for the model's.</summary>
    public const int RandomBytes = 2 * KeyBytes;

    /// <summary>The length of a <see cref="MaskKey.PublicKey"/> before base64.</summary>
    private const int PublicKeyBytes = 91;

    private const int KeyBytes = 32, TagBytes = 16, NonceBytes = 12, WrappedKeyBytes = KeyBytes + TagBytes;

    /// <summary>Gets the public key under which a hospital receives models.</summary>
    /// <param name="secret">The hospital's secret for the study.</param>
    public static string GetReceivingKey(byte[] secret)
    {
        using var key = DeriveKey(secret);
        return key.PublicKey;
    }

    public static long GetLength(long modelBytes, int recipients) => GetModelOffset(recipients) + modelBytes + TagBytes;

    /// <param name="random">Fresh <see cref="RandomBytes"/>.</param>
    public static byte[] Encrypt(ReadOnlySpan<byte> model, ImmutableArray<ModelRecipient> recipients, ReadOnlySpan<byte> random)
    {
        using var sender = new MaskKey(MaskKey.ToSecret(random[..KeyBytes]));
        var modelKey = random.Slice(KeyBytes, KeyBytes);
        var file = new byte[GetLength(model.Length, recipients.Length)];
        Convert.FromBase64String(sender.PublicKey).CopyTo(file, 0);
        foreach (var (place, recipient) in recipients.Index())
            Seal(AgreeOnKey(sender, recipient.Key), modelKey, file.AsSpan(GetModelOffset(place), WrappedKeyBytes));
        Seal(modelKey, model, file.AsSpan(GetModelOffset(recipients.Length)));
        return file;
    }

    /// <param name="secret">The hospital's secret for the study.</param>
    /// <returns>Null if the file is not for this hospital, or is damaged.</returns>
    public static byte[]? Decrypt(ReadOnlySpan<byte> file, ImmutableArray<ModelRecipient> recipients, byte[] secret)
    {
        using var own = DeriveKey(secret);
        var place = recipients.Select(recipient => recipient.Key).ToList().IndexOf(own.PublicKey);
        if (place < 0 || file.Length < GetLength(0, recipients.Length))
            return null;
        var sender = Convert.ToBase64String(file[..PublicKeyBytes]);
        if (!MaskKey.IsPublicKey(sender))
            return null;

        try
        {
            var modelKey = Open(AgreeOnKey(own, sender), file.Slice(GetModelOffset(place), WrappedKeyBytes));
            return Open(modelKey, file[GetModelOffset(recipients.Length)..]);
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }

    private static int GetModelOffset(int recipients) => PublicKeyBytes + (recipients * WrappedKeyBytes);

    private static MaskKey DeriveKey(byte[] secret) =>
        new(MaskKey.ToSecret(HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, KeyBytes, info: [.. "lamella-receiving-key-1"u8])));

    private static byte[] AgreeOnKey(MaskKey own, string partner) =>
        HKDF.DeriveKey(HashAlgorithmName.SHA256, own.Agree(partner), KeyBytes, info: [.. "lamella-own-model-1"u8]);

    private static void Seal(ReadOnlySpan<byte> key, ReadOnlySpan<byte> plain, Span<byte> sealedWithTag)
    {
        using var cipher = new AesGcm(key, TagBytes);
        cipher.Encrypt(new byte[NonceBytes], plain, sealedWithTag[..^TagBytes], sealedWithTag[^TagBytes..]);
    }

    private static byte[] Open(byte[] key, ReadOnlySpan<byte> sealedWithTag)
    {
        using var cipher = new AesGcm(key, TagBytes);
        var plain = new byte[sealedWithTag.Length - TagBytes];
        cipher.Decrypt(new byte[NonceBytes], sealedWithTag[..^TagBytes], sealedWithTag[^TagBytes..], plain);
        return plain;
    }
}
