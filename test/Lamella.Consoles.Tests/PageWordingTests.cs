using Lamella.Pathology;

namespace Lamella.Consoles.Tests;

/// <summary>Besides these tests, <see cref="TerminalWords"/> checks every page that a test of the consoles reads.</summary>
public sealed class PageWordingTests : FolderTests
{
    [Theory]
    [InlineData("Choose another folder with --out.", "Enter another name under “Name of the result”.")]
    [InlineData("Set it with --mpp or in a table of overrides.", "Set it under “Micrometres per pixel”.")]
    [InlineData("Use a contract with fewer: ./lamella encoder contract e --mpp 0.5 --out FILE.", "Use a contract with fewer.")]
    [InlineData("Hold one: ./lamella site roll-call FOLDER", "Hold one: open the page “Roll call”.")]
    [InlineData("Free space (studies: ./lamella site purge FOLDER STUDY), or move.", "Free space, or move.")]
    [InlineData("Check the driver. Or use --device cpu. To list them: ./lamella encoder list", "Check the driver.")]
    [InlineData("Column a--b of /var/lib/lamella is empty.", "Column a--b of /var/lib/lamella is empty.")]
    public void A_page_names_its_own_fields_and_pages(string terminal, string page) =>
        Assert.Equal(page, PageWording.Reword(SiteConsole.Kind.NamePages(terminal)));

    [Theory]
    [InlineData("nr,scan", "a.svs", "Choose it under “Column with the patient's id”, one of: nr, scan.")]
    [InlineData("patient,scan", "a.svs", "fits 1 of 1 slide: choose it under “Column with the slide's file”")]
    [InlineData("patient,scan", "z.svs", "Choose the column with the slides' file names under “Column with the slide's file”, or")]
    public void An_error_about_a_column_names_its_field(string header, string slide, string words)
    {
        File.WriteAllLines(PathOf("table.csv"), [header, "P-1,a.svs", "P-2,b.svs"]);
        void Link() => throw SlidePatients.Read(PathOf("table.csv")).CreateMismatchException([(slide, [])]);

        Assert.Contains(words, PageWording.Reword(Assert.Throws<LamellaException>(Link).Remedy));
    }

    [Fact]
    public void No_page_spells_out_an_option_or_prints_a_remedy_as_it_is()
    {
        var pages = Directory.GetFiles(Path.Combine(SharedData.RepositoryRoot, "src"), "*.razor", SearchOption.AllDirectories);

        Assert.NotEmpty(pages);
        Assert.All(pages, page => Assert.Empty(TerminalWords.Find(File.ReadAllText(page))));
        Assert.All(pages, page => Assert.DoesNotMatch(@"(?<!Text="")@[\w.]+\.Remedy", File.ReadAllText(page)));
    }
}
