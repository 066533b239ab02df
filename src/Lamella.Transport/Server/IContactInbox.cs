namespace Lamella.Transport;

/// <summary>An <see cref="ISiteInbox"/> that also takes hospitals' contacts. Thread-safe.</summary>
internal interface IContactInbox
{
    /// <summary>Replaces a hospital's contacts, unless they are invalid.</summary>
    void Receive(SiteId site, HospitalContacts contacts);
}
