namespace Lamella.Fuzz.Tests;

/// <summary>What holds for every parser, whatever a file contains.</summary>
public sealed class ParserTests : IDisposable
{
    private readonly ScratchFile scratch = new();

    public static TheoryData<string> Parsers => [.. IParser.All.Keys];

    public void Dispose() => scratch.Dispose();

    [Theory]
    [MemberData(nameof(Parsers))]
    public void A_damaged_file_is_read_or_refused_with_an_error_code(string name)
    {
        var parser = IParser.All[name]();
        foreach (var example in parser.CreateExamples(scratch))
        {
            parser.Parse(example, scratch);
            var refused = 0;
            Seeded.Damage(example).ForAll(300, file => refused += parser.Accepts(file, scratch) ? 0 : 1);
            Assert.InRange(refused, 30, 299);
        }
    }

    [Theory]
    [InlineData("safetensors")]
    [InlineData("tiff")]
    public void A_file_that_is_cut_off_is_refused(string name)
    {
        var parser = IParser.All[name]();
        foreach (var example in parser.CreateExamples(scratch))
            Gen.Int[0, example.Length - 1].ForAll(100, length => Assert.False(parser.Accepts(example[..length], scratch)));
    }

    [Fact]
    public void Weights_of_any_shape_are_read_as_they_were_written() =>
        Gen.Select(Gen.Int[1, 5].Array[1, 3].Array[1, 4], Gen.ULong, Gen.String[Gen.Char[' ', '\u04ff'], 0, 8]).ForAll(200, drawn =>
        {
            var (shapes, seed, text) = drawn;
            var manifest = new ParameterManifest([.. shapes.Select((s, i) => new ParameterSpec($"w{i}", [.. s], InitLaw.Normal, 1))]);
            using var file = new MemoryStream();
            Safetensors.Write(file, manifest, manifest.InitialWeights(seed), new Dictionary<string, string> { [text] = text });
            Assert.Equal(manifest.InitialWeights(seed), Safetensors.Read(file, manifest, "The file"));
            Assert.Equal(text, Safetensors.ReadHeader(file, "The file").Metadata[text]);
        });

    [Fact]
    public void Each_tile_of_a_dicom_slide_is_read_at_its_place() =>
        Gen.Select(Gen.Int[1, 4], Gen.Int[1, 4], Gen.Int[1, 8]).ForAll(50, drawn =>
        {
            var (columns, rows, side) = (drawn.Item1, drawn.Item2, 2 * drawn.Item3);
            byte[][] tiles = [.. Enumerable.Range(0, columns * rows).Select(i => DicomWriter.Plain(side, (byte)i, 7, 9))];
            var file = scratch.Capture(path => new DicomWriter { Side = side, Columns = columns, Rows = rows }.Write(path, tiles));
            using var slide = SlideOpener.Open(scratch.Write(file));
            var pixel = new byte[4];
            for (var i = 0; i < tiles.Length; i++)
            {
                slide.Read(0, (i % columns * side) + side - 1, i / columns * side, 1, 1, pixel);
                Assert.Equal([9, 7, (byte)i], pixel[..3]);
            }
        });

    [Fact]
    public void No_change_to_an_exported_ledger_passes_the_audit()
    {
        var example = new LedgerTarget().CreateExamples(scratch).Last();
        Assert.True(Passes(example));
        Seeded.Damage(example).ForAll(200, file => Assert.Equal(file.SequenceEqual(example), Passes(file)));
    }

    private bool Passes(byte[] ledger)
    {
        try
        {
            return LedgerAudit.Run(LedgerText.Read(scratch.Write(ledger))).Flaw is null;
        }
        catch (LamellaException)
        {
            return false;
        }
    }
}
