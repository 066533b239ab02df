namespace Lamella.Site;

/// <summary>Keeps whom the coordinator tells when a study waits for this hospital.</summary>
internal sealed class ContactService(SiteFolder folder, SiteHost host)
{
    public const string Route = "contacts";

    private readonly Lock writing = new();

    /// <returns>Null if the hospital has never named any.</returns>
    public static HospitalContacts? Read(SiteFolder folder) =>
        JsonFile.Read<HospitalContacts>(folder.Contacts, LocalJson.Options, "Delete the file, and name the contacts again.");

    public HospitalContacts Show() => Read(folder) ?? new HospitalContacts();

    /// <exception cref="LamellaException">An address is invalid.</exception>
    public HospitalContacts Replace(HospitalContacts typed)
    {
        var contacts = typed.Normalise();
        lock (writing)
            JsonFile.Replace(folder.Contacts, contacts, LocalJson.Options);
        host.SendContacts();
        return contacts;
    }
}
