namespace Lamella.Web;

/// <summary>Stores a console's accounts and links in <c>people.json</c>, which only its owner can read. Thread-safe.</summary>
internal sealed class PeopleFile : IDisposable
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerOptions.Web) { WriteIndented = true, NewLine = "\n" };

    private readonly string path;
    private readonly Lock writing = new();
    private readonly SemaphoreSlim turn = new(1);
    private Content content;

    /// <exception cref="LamellaException">The file is damaged.</exception>
    public PeopleFile(ConsoleOptions options)
    {
        path = Path.Combine(options.State, "people.json");
        content = JsonFile.Read<Content>(path, Json) ?? new Content([], []);
    }

    public ImmutableArray<SignInLink> Links => content.Links;

    /// <summary>Lists copies of the accounts.</summary>
    public IEnumerable<Person> List() => content.People.Select(person => person with { });

    public Person? Find(string account) => List().FirstOrDefault(person => person.Account == account);

    public void Save(Person person) => Replace(old => old with
    {
        People = [.. old.People.Where(p => p.Account != person.Account).Append(person with { }).OrderBy(p =>
            p.Name, StringComparer.Ordinal)],
    });

    /// <summary>Replaces the link of an account; null deletes it.</summary>
    public void SaveLink(string? account, SignInLink? link) => Replace(old => old with
    {
        Links = [.. old.Links.Where(l => l.Account != account).Append(link).OfType<SignInLink>()],
    });

    /// <summary>Runs a change alone, so that none overwrites another and guesses of a password are counted one by one.</summary>
    public async Task<T> InTurnAsync<T>(Func<Task<T>> change)
    {
        await turn.WaitAsync();
        try
        {
            return await change();
        }
        finally
        {
            turn.Release();
        }
    }

    public void Dispose() => turn.Dispose();

    private void Replace(Func<Content, Content> change)
    {
        lock (writing)
        {
            var changed = change(content);
            DurableFile.Replace(path, file => JsonSerializer.Serialize(file, changed, Json));
            content = changed;
        }
    }

    private sealed record Content(ImmutableArray<Person> People, ImmutableArray<SignInLink> Links);
}
