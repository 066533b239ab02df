using Lamella.Fuzz;
using SharpFuzz;

using var scratch = new ScratchFile();
switch (args)
{
    case ["list"]:
        Console.WriteLine(string.Join('\n', IParser.All.Keys));
        return 0;

    // Copies the assemblies that contain the parsers into a folder, with counters on every branch.
    case ["instrument", var folder]:
        foreach (var assembly in new[] { typeof(Safetensors), typeof(LedgerText), typeof(OnnxGuard) }.Select(t => t.Assembly.Location))
        {
            var copy = Path.Combine(folder, Path.GetFileName(assembly));
            File.Delete(copy);
            File.Copy(assembly, copy);
            Fuzzer.Instrument(copy, type => type.StartsWith("Lamella.", StringComparison.Ordinal), Options.Value);
        }

        return 0;

    case ["examples", var name, var folder]:
        foreach (var (index, example) in IParser.All[name]().CreateExamples(scratch).Index())
            File.WriteAllBytes(Path.Combine(folder, $"{index}"), example);
        return 0;

    // Instrumented code needs the fuzzer's counters, so the parser is created inside the loop.
    case ["run", var name]:
        Fuzzer.OutOfProcess.Run(input =>
        {
            using var bytes = new MemoryStream();
            input.CopyTo(bytes);
            IParser.All[name]().Accepts(bytes.ToArray(), scratch);
        });
        return 0;

    case ["replay", var name, var file]:
        Console.WriteLine(IParser.All[name]().Accepts(File.ReadAllBytes(file), scratch) ? "accepted" : "refused with an error code");
        return 0;

    default:
        Console.Error.WriteLine("Start it with: ./lamella fuzz");
        return 1;
}
