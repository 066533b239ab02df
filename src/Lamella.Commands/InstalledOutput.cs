using System.Text.RegularExpressions;

namespace Lamella.Commands;

/// <summary>Makes the console's output work outside a checkout: it names the installed command, and the installed manual.</summary>
/// <param name="manual">The folder of the manual; null if it is not beside the program.</param>
internal sealed partial class InstalledOutput(TextWriter to, string? manual) : TextWriter
{
    public override Encoding Encoding => to.Encoding;

    public static void Use()
    {
        if (CommandName.Current == CommandName.InCheckout)
            return;

        // The .NET tool has the manual beside its program, and a bundle one folder higher.
        var places = new[] { "docs", "../docs" }.Select(place => Path.GetFullPath(place, AppContext.BaseDirectory));
        var manual = places.FirstOrDefault(Directory.Exists);
        Console.SetOut(new InstalledOutput(Console.Out, manual) { NewLine = Console.Out.NewLine });
        Console.SetError(new InstalledOutput(Console.Error, manual));
    }

    public override void Write(char value) => to.Write(value);

    public override void Write(char[] buffer, int index, int count) => to.Write(buffer, index, count);

    public override void Write(string? value) => to.Write(Adapt(value));

    public override void WriteLine(string? value) => to.WriteLine(Adapt(value));

    public override void Flush() => to.Flush();

    [GeneratedRegex(@"(?<![\w./-])docs(?=/[\w/-]+\.md)")]
    private static partial Regex Manual();

    private string Adapt(string? text) => Manual().Replace(CommandName.Rename(text ?? ""), found => manual ?? found.Value);
}
