namespace Lamella.Evidence;

/// <summary>
/// The one look of reports, consoles and viewer: colours for light and dark, type and controls. Each page adds only its layout. The arms'
/// colours (Okabe and Ito 2008) are distinguishable with all common forms of colour vision.
/// </summary>
internal static class StyleSheet
{
    /// <summary>Name of its file beside a page.</summary>
    public const string Name = "lamella.css";

    /// <summary>Gets the rules. Reports embed them, so they contain no character that XML would escape.</summary>
    public static string Text { get; } = new StreamReader(Open()).ReadToEnd().ReplaceLineEndings("\n");

    /// <summary>Opens the file; the caller disposes it.</summary>
    public static Stream Open() => typeof(StyleSheet).Assembly.GetManifestResourceStream(Name)!;
}
