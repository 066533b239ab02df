using System.Security.Cryptography.X509Certificates;

namespace Lamella.EndToEnd.Tests;

/// <summary>A federation under a hospital group's own authority.</summary>
public class ExternalAuthorityTests : FolderTests
{
    /// <summary>Authorities that are unsuitable.</summary>
    public static TheoryData<string> Wrong => new()
    {
        "leaf",
        "usage",
        "server only",
        "early",
        "ended",
        "rsa",
        "another key",
        "encrypted",
        "no certificate",
        "no key",
    };

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Sites_join_under_an_intermediate_whose_root_they_never_see_and_a_study_runs(bool hasIdentifier)
    {
        var (certificate, key) = TestAuthorities.Intermediate(hasIdentifier: hasIdentifier);
        using var authority = ExternalAuthority.Read(certificate, key, TestAuthorities.Now);
        await using var federation = new NetworkFederation { Authority = authority };
        await federation.BeginAsync();
        Assert.Equal(RunStatus.Completed, (await federation.EndAsync()).Status);
        using var site = SiteIdentity.Open(federation.PathOf("alpha", "identity"));
        Assert.Equal("CN=Group Issuing CA 7, OU=PKI", site.Certificate.Issuer);

        // It does not outlive the authority that issued it.
        Assert.True(site.Certificate.NotAfter <= site.Authority.NotAfter);
    }

    [Theory]
    [MemberData(nameof(Wrong))]
    public void An_authority_that_cannot_be_one_is_refused_with_the_reason(string what)
    {
        var good = TestAuthorities.Intermediate();
        var (certificate, key) = what switch
        {
            "leaf" => TestAuthorities.Intermediate(isAuthority: false),
            "usage" => TestAuthorities.Intermediate(usage: X509KeyUsageFlags.DigitalSignature),
            "server only" => TestAuthorities.Intermediate(use: AuthorityChain.ServerUse),
            "early" => TestAuthorities.Intermediate(firstDay: 5),
            "ended" => TestAuthorities.Intermediate(firstDay: -9, lastDay: -2),
            "rsa" => TestAuthorities.Rsa(),
            "another key" => good with { Key = TestAuthorities.Intermediate().Key },
            "encrypted" => good with { Key = Encrypted() },
            "no certificate" => good with { Certificate = "nothing" },
            _ => good with { Key = "nothing" },
        };
        Assert.ThrowsCode(ErrorCodes.AuthorityRefused, () => ExternalAuthority.Read(certificate, key, TestAuthorities.Now));
    }

    [Fact]
    public void A_certificate_of_a_sister_authority_with_the_same_name_does_not_count()
    {
        var (ours, theirs) = (TestAuthorities.Intermediate(), TestAuthorities.Intermediate());
        using var own = ExternalAuthority.Read(ours.Certificate, ours.Key, TestAuthorities.Now);
        using var sister = ExternalAuthority.Read(theirs.Certificate, theirs.Key, TestAuthorities.Now);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var good = own.IssueServer(key, ["localhost"], TestAuthorities.Now, TimeSpan.FromDays(1));
        using var bad = sister.IssueServer(key, ["localhost"], TestAuthorities.Now, TimeSpan.FromDays(1));
        Assert.True(AuthorityChain.IsValid(own.Certificate, good, AuthorityChain.ServerUse));
        Assert.False(AuthorityChain.IsValid(own.Certificate, bad, AuthorityChain.ServerUse));
        Assert.False(AuthorityChain.IsValid(own.Certificate, good, AuthorityChain.ClientUse));
        Assert.False(AuthorityChain.IsValid(own.Certificate, own.Certificate, AuthorityChain.ServerUse));
        using var old = own.IssueServer(key, ["localhost"], TestAuthorities.Now.AddHours(-2), TimeSpan.FromHours(1));
        Assert.False(AuthorityChain.IsValid(own.Certificate, old, AuthorityChain.ServerUse));
        Assert.True(AuthorityChain.IsValid(own.Certificate, old, AuthorityChain.ServerUse, atAnyTime: true));
    }

    [Fact]
    public async Task The_verb_takes_both_files_or_neither_and_sets_nothing_up_with_a_wrong_one()
    {
        var (certificate, key) = TestAuthorities.Intermediate();
        await File.WriteAllTextAsync(PathOf("ca.pem"), certificate);
        await File.WriteAllTextAsync(PathOf("ca.key"), key);
        await File.WriteAllTextAsync(PathOf("other.key"), TestAuthorities.Intermediate().Key);
        string[] Init(params string[] more) => ["coordinator", "init", PathOf("hub"), "--federation", "test", "--address",
            "localhost:7443", "--ca-certificate", PathOf("ca.pem"), .. more];
        var (exit, _, errors) = await LamellaCommand.RunAsync(Init("--ca-key", PathOf("other.key")));
        Assert.Equal(1, exit);
        Assert.StartsWith(ErrorCodes.AuthorityRefused, errors);
        Assert.False(Directory.Exists(PathOf("hub")));
        Assert.StartsWith(ErrorCodes.UsageWrong, (await LamellaCommand.RunAsync(Init())).Errors);
        Assert.Equal(0, (await LamellaCommand.RunAsync(Init("--ca-key", PathOf("ca.key")))).Exit);
        Assert.Equal(certificate.Trim(),
            (await File.ReadAllTextAsync(PathOf("hub", "authority.pem"))).Trim());
    }

    private static string Encrypted()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return key.ExportEncryptedPkcs8PrivateKeyPem("secret",
            new PbeParameters(PbeEncryptionAlgorithm.Aes256Cbc, HashAlgorithmName.SHA256, 1000));
    }
}
