namespace Lamella.Storage;

/// <summary>Pseudonymises patients in records without ids.</summary>
internal static class PatientPseudonym
{
    private const int Digits = 32;

    /// <summary>
    /// Gets a patient's pseudonym: the first digits of HMAC-SHA-256 (RFC 2104) of the id under a key that never leaves the hospital.
    /// </summary>
    public static string Of(byte[] key, string patient) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(patient)))[..Digits];
}
