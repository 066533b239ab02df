namespace Lamella.Site;

/// <summary>Creates a new site's policy: one coordinator, strict limits, all metrics. The hospital can restrict it further.</summary>
internal static class DefaultPolicy
{
    /// <summary>The word for <see cref="Starting"/> in place of a policy's file.</summary>
    public const string Name = "starting";

    /// <summary>Gets the policy by which a researcher's data are judged: the starting one, with the consortium's agreement.</summary>
    public static SitePolicy Starting => StartingPolicy.Agreed;

    /// <summary>Reads the policy that a person names: a file, or <see cref="Name"/>.</summary>
    /// <exception cref="LamellaException">The file is missing or invalid.</exception>
    public static SitePolicy Read(string name) => name == Name ? Starting : PolicyReader.ReadOrThrow(name);

    /// <summary>Writes the policy if the file is missing.</summary>
    /// <param name="coordinator">The coordinator's address, host:port.</param>
    public static void WriteIfMissing(string path, string coordinator)
    {
        if (!File.Exists(path))
            DurableFile.Replace(path, file => file.Write(System.Text.Encoding.UTF8.GetBytes(CreateText(coordinator))));
    }

    public static string CreateText(string coordinator) => StartingPolicy.CreateText(coordinator);

    /// <summary>Creates the text for made-up hospitals that have recorded an agreement.</summary>
    public static string CreateText(string coordinator, string agreement) =>
        DocumentEditor.Set(CreateText(coordinator), PrivacyChoices.AgreementKey, YamlText.Quote(agreement))!;
}
