namespace Lamella.Federation;

/// <summary>A signed statement that is not yet in the ledger.</summary>
/// <param name="Body">Its canonical bytes.</param>
/// <param name="Signature">The site's signature of the content hash.</param>
internal sealed record SignedStatement(SiteStatement Statement, ImmutableArray<byte> Body, ImmutableArray<byte> Signature)
{
    public static SignedStatement Sign(SiteStatement statement, ISigner signer)
    {
        var body = EventEncoding.Encode(statement);
        var content = LedgerHash.OfContent(Signer.Of(statement.Site), body.AsSpan());
        return new SignedStatement(statement, body, [.. signer.Sign(Convert.FromHexString(content))]);
    }
}
