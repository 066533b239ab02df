namespace Lamella.EndToEnd.Tests;

public sealed class LocalCallerTests
{
    [Theory]
    [InlineData(0u, "root")]
    [InlineData(3_999_999_999u, null)]
    public void An_account_has_the_name_that_the_system_gives_it(uint user, string? name) => Assert.Equal(name, LocalCaller.NameOf(user));
}
