using System.Collections.Concurrent;

namespace Lamella.Site.Console;

/// <summary>Keeps each study's last saved <see cref="MapForm"/> in memory, so that a steward can correct it after a failed check.</summary>
internal sealed class SavedMatches
{
    private readonly ConcurrentDictionary<string, IFormCollection> forms = [];

    public void Keep(SiteStudy study, IFormCollection form) => forms[study.Study] = form;

    /// <summary>Gets the answers about a table; null for none.</summary>
    public IFormCollection? Find(SiteStudy study, string table) =>
        forms.GetValueOrDefault(study.Study) is { } form && form["table"] == table ? form : null;
}
