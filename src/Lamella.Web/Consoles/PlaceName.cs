namespace Lamella.Web;

/// <summary>Remembers the name of the federation or hospital that a console belongs to.</summary>
internal sealed class PlaceName(LocalClient client)
{
    private string? name;

    /// <summary>Gets the name; empty until the coordinator or site has answered once.</summary>
    public async Task<string> GetAsync()
    {
        try
        {
            return name ??= await client.GetAsync<string>("name", CancellationToken.None);
        }
        catch (LamellaException)
        {
            return "";
        }
    }
}
