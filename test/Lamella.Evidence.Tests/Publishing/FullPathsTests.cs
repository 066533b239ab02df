namespace Lamella.Evidence.Tests;

public sealed class FullPathsTests
{
    [Theory]
    [InlineData("./lamella simulate s.yaml --data 'my data' --set a=1/2", "./lamella simulate s.yaml --data 'my data' --set a=1/2")]
    [InlineData("lamella simulate /srv/lab/s.yaml --data /srv/lab --out '/srv/lab/a b'", "lamella simulate s.yaml --data . --out 'a b'")]
    [InlineData("/opt/x/lamella simulate /mnt/trial/s.yaml --data '/mnt/it'\\''s mine'", "lamella simulate s.yaml --data DATA")]
    [InlineData("lamella simulate --out=/mnt/a.b --set start.model=/mnt/m", "lamella simulate --out=OUT --set start.model=PATH")]
    [InlineData(@"lamella simulate ""C:\My trial\s.yaml"" --data \\server\share", "lamella simulate s.yaml --data DATA")]
    public void A_command_keeps_only_what_lies_below_its_working_folder(string typed, string shown) =>
        Assert.Equal(shown, FullPaths.RemoveFromCommand(typed, workingFolder: "/srv/lab"));

    [Theory]
    [InlineData("7 patients of /mnt/my trial/a.csv are not in /mnt/x.y/b.xlsx.", "7 patients of a.csv are not in b.xlsx.")]
    [InlineData(@"D:\trial\a.csv, column 'mg/l': read as missing: 'n/a'.", "a.csv, column 'mg/l': read as missing: 'n/a'.")]
    [InlineData("tables/a.csv: read as missing: '/', 'n/a'.", "tables/a.csv: read as missing: '/', 'n/a'.")]
    public void A_note_keeps_the_names_of_its_files(string note, string shown) => Assert.Equal(shown, FullPaths.RemoveFromNote(note));
}
