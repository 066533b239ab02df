using System.Reflection;

namespace Lamella.Web;

/// <summary>Serves the style sheets, scripts and icon that are embedded in the program.</summary>
internal static class Assets
{
    /// <param name="own">The program's assembly; the common files are added.</param>
    /// <exception cref="LamellaException">There is no such file.</exception>
    public static IResult Open(string name, Assembly own)
    {
        var type = Path.GetExtension(name) switch
        {
            ".css" => "text/css",
            ".js" => "text/javascript",
            ".svg" => "image/svg+xml",
            _ => null,
        };
        var file = type is null ? null : name == StyleSheet.Name ? StyleSheet.Open()
            : own.GetManifestResourceStream(name) ?? typeof(Assets).Assembly.GetManifestResourceStream(name);
        return file is null ? throw Problems.CreateNotFound() : Results.Stream(file, $"{type}; charset=utf-8");
    }
}
