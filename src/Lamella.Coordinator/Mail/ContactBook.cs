using Microsoft.Extensions.Logging;

namespace Lamella.Coordinator;

/// <summary>Keeps the addresses of hospitals and researchers in a file of their own, because a ledger cannot forget. Thread-safe.</summary>
internal sealed class ContactBook(CoordinatorFolder folder, TimeProvider time, ILogger<ContactBook> log)
{
    private readonly Lock writing = new();

    /// <exception cref="LamellaException">The file is damaged.</exception>
    public KnownContacts Read() =>
        JsonFile.Read<KnownContacts>(folder.Contacts, LocalJson.Options, "Delete the file, and restart the coordinator.") ?? new();

    /// <summary>Replaces a hospital's contacts. A failure is only logged, so that the site stays connected.</summary>
    public void Replace(SiteId site, HospitalContacts sent)
    {
        try
        {
            var contacts = sent.Normalise();
            Change(known => known with { Hospitals = known.Hospitals.SetItem(site.Value, contacts) });
        }
        catch (Exception fault) when (fault is LamellaException or IOException or UnauthorizedAccessException)
        {
            log.ContactsRefused(site, fault.Message);
        }
    }

    /// <summary>Replaces the addresses of a researcher, or deletes them if none are given.</summary>
    /// <exception cref="LamellaException">The name or an address is invalid.</exception>
    public bool Replace(ContactRequest request)
    {
        var name = CoordinatorAdministration.RequireText(request.By, "name");
        var addresses = HospitalContacts.Normalise(request.Addresses ?? "");
        Change(known =>
        {
            if (addresses.Length == 0)
                return known with { Researchers = known.Researchers.Remove(name) };
            if (known.Researchers.GetValueOrDefault(name)?.Addresses == addresses)
                return known;
            return known with { Researchers = known.Researchers.SetItem(name, new ResearcherContact(addresses, time.GetUtcNow())) };
        });
        return true;
    }

    private void Change(Func<KnownContacts, KnownContacts> change)
    {
        lock (writing)
        {
            var before = Read();
            var after = change(before);
            if (after != before)
                DurableFile.Replace(folder.Contacts, file => JsonSerializer.Serialize(file, after, LocalJson.Options));
        }
    }
}

internal sealed record KnownContacts
{
    public ImmutableDictionary<string, HospitalContacts> Hospitals { get; init; } = [];

    /// <summary>Gets the researchers, by the name under which they ask and propose.</summary>
    public ImmutableDictionary<string, ResearcherContact> Researchers { get; init; } = [];

    /// <summary>Lists the addresses of the hospital's people who are waited for.</summary>
    public ImmutableArray<string> List(StudyWait wait) =>
        wait.IsForHospital && Hospitals.TryGetValue(wait.Site, out var hospital) ? hospital.List(wait.Role!.Value) : [];
}

/// <param name="Since">When they were named. Earlier news are not sent.</param>
internal sealed record ResearcherContact(string Addresses, DateTimeOffset Since);

/// <summary>Names a researcher's e-mail addresses.</summary>
/// <param name="Addresses">A list with commas; empty for none.</param>
internal sealed record ContactRequest(string? Addresses, string By = "");
