using System.Collections.Concurrent;

namespace Lamella.Site.Console;

/// <summary>Keeps the last form that started a job in memory, so that a person can correct it after the job has failed.</summary>
internal sealed class SavedForms
{
    /// <summary>The subject of the form for extractions; that of a <see cref="MapForm"/> is its study.</summary>
    public const string Extraction = "extraction";

    private readonly ConcurrentDictionary<string, IFormCollection> forms = [];

    public void Keep(string subject, IFormCollection form) => forms[subject] = form;

    /// <summary>Gets the answers; null for none.</summary>
    public IFormCollection? Find(string subject) => forms.GetValueOrDefault(subject);
}
