using System.Runtime.InteropServices;

namespace Lamella.Worker;

/// <summary>
/// Stores a site's committed rounds of a run: one folder for each round and base model, with the update, the site's state and the report.
/// Folders are written atomically, so a retry can send the same update. The previous round is kept too, because the coordinator may have
/// lost the last one.
/// </summary>
/// <param name="folder">The run's folder at this site.</param>
internal sealed class SiteStateStore(string folder)
{
    private const string StateFile = "state.bin", ReportFile = "report.json";

    /// <summary>Finds the committed result of an order, or null.</summary>
    internal (UpdateMade Update, string Path)? FindAnswer(RoundOrder order)
    {
        var committed = FolderOf(order);
        if (!Directory.Exists(committed))
            return null;
        var report = JsonSerializer.Deserialize<UpdateMade>(File.ReadAllBytes(Path.Combine(committed, ReportFile)))!;
        var path = Path.Combine(committed, JobFolder.Update);
        return JobFolder.HasHash(path, report.Update) ? (report, path) : null;
    }

    /// <summary>Gets the state after the last committed round before <paramref name="round"/>, or null.</summary>
    internal SiteTrainingState? StateBefore(int round)
    {
        var last = Committed().Where(c => c.Round < round).OrderByDescending(c => c.Round).Select(c => c.Path).FirstOrDefault();
        if (last is null)
            return null;
        using var reader = new BinaryReader(File.OpenRead(Path.Combine(last, StateFile)));
        var step = reader.ReadInt64();

        // The format has an array here that is always empty.
        ReadArray(reader);
        var state = new SiteTrainingState(step, ReadArray(reader), Optimiser: null);
        if (reader.ReadBoolean())
            state = state with { Optimiser = new OptimiserState(reader.ReadInt64(), ReadArray(reader), ReadArray(reader)) };
        return state;
    }

    /// <summary>Writes a result that depends on no state. It is not flushed: a repeated order computes it again.</summary>
    internal (UpdateMade Update, string Path) Put(RoundOrder order, Action<Stream> write, UpdateMade report)
    {
        var path = Path.Combine(FolderOf(order), JobFolder.Update);
        return (WriteUpdate(path, write, report), path);
    }

    /// <summary>Commits update, state and report together, replacing an earlier result of the same order.</summary>
    /// <param name="state">The site's state after the round.</param>
    internal (UpdateMade Update, string Path) Commit(RoundOrder order, SiteTrainingState state, Action<Stream> write, UpdateMade report)
    {
        var temporary = Path.Combine(folder, "committing");
        if (Directory.Exists(temporary))
            Directory.Delete(temporary, recursive: true);
        DurableFile.CreateFolder(folder);

        // The update is not flushed: the site makes its own copy durable before it sends it, and a lost one is made again.
        report = WriteUpdate(Path.Combine(temporary, JobFolder.Update), write, report);
        DurableFile.Write(Path.Combine(temporary, StateFile), stream => WriteState(stream, state));
        DurableFile.Write(Path.Combine(temporary, ReportFile), stream => JsonSerializer.Serialize(stream, report));
        var committed = FolderOf(order);

        // An earlier attempt may have committed the same round.
        var earlier = Committed().Where(c => c.Round == order.Round);
        foreach (var (_, replaced) in earlier.ToList())
            Directory.Delete(replaced, recursive: true);
        DurableFile.PlaceFolder(temporary, committed);
        foreach (var old in Committed().OrderByDescending(c => c.Round).Skip(2).ToList())
            Directory.Delete(old.Path, recursive: true);
        return (report, Path.Combine(committed, JobFolder.Update));
    }

    /// <summary>Writes an update, and adds its size and hash to its report.</summary>
    private static UpdateMade WriteUpdate(string path, Action<Stream> write, UpdateMade report)
    {
        DurableFile.WriteUnflushed(path, file =>
        {
            using var hashed = new HashingStream(file);
            write(hashed);
            report = report with { Update = hashed.Sha256, Bytes = hashed.Length };
        });
        return report;
    }

    private static void WriteState(Stream stream, SiteTrainingState state)
    {
        using var writer = new BinaryWriter(stream, Encoding.UTF8, leaveOpen: true);
        writer.Write(state.Step);

        // The format has an array here that is always empty.
        WriteArray(writer, []);
        WriteArray(writer, state.Control);
        writer.Write(state.Optimiser is not null);
        if (state.Optimiser is { } optimiser)
        {
            writer.Write(optimiser.Steps);
            WriteArray(writer, optimiser.First);
            WriteArray(writer, optimiser.Second);
        }
    }

    private static void WriteArray(BinaryWriter writer, float[] values)
    {
        writer.Write(values.Length);
        writer.Write(MemoryMarshal.AsBytes(values.AsSpan()));
    }

    private static float[] ReadArray(BinaryReader reader)
    {
        var values = new float[reader.ReadInt32()];
        reader.BaseStream.ReadExactly(MemoryMarshal.AsBytes(values.AsSpan()));
        return values;
    }

    private IEnumerable<(int Round, string Path)> Committed()
    {
        if (!Directory.Exists(folder))
            yield break;
        foreach (var path in Directory.EnumerateDirectories(folder, "round-*"))
            yield return (int.Parse(Path.GetFileName(path).Split('-')[1]), path);
    }

    private string FolderOf(RoundOrder order) => Path.Combine(folder, JobFolder.NameOf(order));
}
