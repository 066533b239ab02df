using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;

namespace Lamella.Pathology;

/// <summary>
/// The store's catalogue: a SQLite file with a row for each slide file and each fixed cohort. A row is written after its bag, so listed
/// bags always exist. Not thread-safe.
/// </summary>
internal sealed class SlideCatalogue : IDisposable
{
    private const int Version = 1;

    /// <summary>Key of a slide's description in the column of measures, where releases that do not know it ignore it.</summary>
    private const string DescriptionKey = "Description";

    private const string Schema = """
        create table if not exists slides (
            file text primary key, bytes integer not null, changed text not null, digest text not null, slide text not null,
            patient text not null, patient_pseudonym text not null, format text not null, width integer not null, height integer not null,
            verdict text not null, findings text not null, measures text not null, inputs text not null,
            tiles integer not null, bag_sha256 text not null, examined text not null, seconds real not null) strict;
        create index if not exists slides_by_slide on slides (slide);
        create table if not exists cohorts (
            hash text primary key, name text not null, contract text not null, made text not null) strict;
        create table if not exists cohort_slides (
            hash text not null references cohorts (hash), slide text not null, patient_pseudonym text not null, bag_sha256 text not null,
            primary key (hash, slide)) strict;
        """;

    private readonly SqliteConnection connection;

    private SlideCatalogue(SqliteConnection connection) => this.connection = connection;

    /// <exception cref="LamellaException">The file is not a catalogue, or has a newer version.</exception>
    public static SlideCatalogue Open(string path)
    {
        var connection = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = path, Pooling = false }.ToString());
        try
        {
            connection.Open();
            var catalogue = new SlideCatalogue(connection);
            var version = Convert.ToInt64(catalogue.Scalar("pragma user_version"), CultureInfo.InvariantCulture);
            FormatVersion.Require(path, version, Version);
            if (version == 0)
            {
                // With full synchronisation, a committed row is on the disk.
                catalogue.Execute("pragma journal_mode = delete");
                catalogue.Execute(Schema);
                catalogue.Execute($"pragma user_version = {Version}");
            }

            catalogue.Execute("pragma synchronous = full");
            return catalogue;
        }
        catch (SqliteException fault)
        {
            connection.Dispose();
            throw CatalogueFaults.Explain(path, fault);
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Gets slides by name. One that was moved or copied is listed twice: the row of its bag counts, with a file that still exists.
    /// </summary>
    public Dictionary<string, SlideRecord> SlidesByName() => Slides().OrderByDescending(s => s.BagSha256.Length > 0).GroupBy(s => s.Slide)
        .ToDictionary(rows => rows.Key,
            rows => rows.First() with { File = rows.MaxBy(s => (File.Exists(s.File), s.IsArchived))!.File });

    /// <summary>Gets all slides, sorted by file.</summary>
    public IReadOnlyList<SlideRecord> Slides()
    {
        using var command = Command("select * from slides order by file");
        using var reader = command.ExecuteReader();
        var slides = new List<SlideRecord>();
        while (reader.Read())
            slides.Add(Record(reader));
        return slides;
    }

    /// <summary>Counts the slides whose file is no longer on disk.</summary>
    internal int CountGone() => Slides().Count(slide => !slide.IsArchived && !Path.Exists(slide.File));

    /// <summary>Finds the row of a file; null if it has none.</summary>
    public SlideRecord? Find(string file)
    {
        using var command = Command("select * from slides where file = $file", ("$file", file));
        using var reader = command.ExecuteReader();
        return reader.Read() ? Record(reader) : null;
    }

    /// <summary>Adds or replaces the row of a file. An equal row is not written, because each write waits for the disk.</summary>
    /// <exception cref="LamellaException">The disk is full.</exception>
    public void Save(SlideRecord slide) => Guarded(() =>
    {
        using var command = Command(
            """
            insert or replace into slides values ($file, $bytes, $changed, $digest, $slide, $patient, $pseudonym, $format, $width, $height,
                $verdict, $findings, $measures, $inputs, $tiles, $bag, $examined, $seconds)
            except select * from slides where file = $file
            """,
            ("$file", slide.File), ("$bytes", slide.Bytes), ("$changed", Text(slide.Changed)), ("$digest", slide.Digest),
            ("$slide", slide.Slide),
            ("$patient", slide.Patient), ("$pseudonym", slide.PatientPseudonym), ("$format", slide.Format), ("$width", slide.Width),
            ("$height", slide.Height),
            ("$verdict", slide.Verdict.ToString()), ("$findings", JsonSerializer.Serialize(slide.Findings)),
            ("$measures", WriteMeasures(slide)),
            ("$inputs", slide.Inputs), ("$tiles", slide.TilesInBag), ("$bag", slide.BagSha256), ("$examined", Text(slide.Examined)),
            ("$seconds", slide.Seconds));
        command.ExecuteNonQuery();
    });

    /// <summary>Removes the row of a file that no longer exists.</summary>
    public void Remove(string file) => Guarded(() =>
    {
        using var command = Command("delete from slides where file = $file", ("$file", file));
        command.ExecuteNonQuery();
    });

    /// <summary>Adds a cohort, unless it already exists.</summary>
    public void Save(CohortSnapshot cohort) => Guarded(() =>
    {
        using var transaction = connection.BeginTransaction();
        using (var head = Command("insert or ignore into cohorts values ($hash, $name, $contract, $made)", ("$hash", cohort.Hash),
            ("$name", cohort.Name), ("$contract", cohort.ContractSha256), ("$made", Text(cohort.Made))))
            head.ExecuteNonQuery();
        foreach (var slide in cohort.Slides)
        {
            using var row = Command("insert or ignore into cohort_slides values ($hash, $slide, $patient, $bag)", ("$hash", cohort.Hash),
                ("$slide", slide.Slide), ("$patient", slide.Patient), ("$bag", slide.BagSha256));
            row.ExecuteNonQuery();
        }

        transaction.Commit();
    });

    public void Dispose() => connection.Dispose();

    private static SlideRecord Record(SqliteDataReader reader) => new()
    {
        File = reader.GetString(0),
        Bytes = reader.GetInt64(1),
        Changed = Time(reader.GetString(2)),
        Digest = reader.GetString(3),
        Slide = reader.GetString(4),
        Patient = reader.GetString(5),
        PatientPseudonym = reader.GetString(6),
        Format = reader.GetString(7),
        Width = reader.GetInt64(8),
        Height = reader.GetInt64(9),
        Verdict = Enum.Parse<SlideVerdict>(reader.GetString(10)),
        Findings = JsonSerializer.Deserialize<Finding[]>(reader.GetString(11)) ?? [],
        Measures = JsonSerializer.Deserialize<SlideMeasures>(reader.GetString(12)) ?? new SlideMeasures(),
        Description = ReadDescription(reader.GetString(12)),
        Inputs = reader.GetString(13),
        TilesInBag = reader.GetInt32(14),
        BagSha256 = reader.GetString(15),
        Examined = Time(reader.GetString(16)),
        Seconds = reader.GetDouble(17),
    };

    private static string WriteMeasures(SlideRecord slide)
    {
        var measures = JsonSerializer.SerializeToNode(slide.Measures)!;
        if (slide.Description is not null)
            measures[DescriptionKey] = JsonSerializer.SerializeToNode(slide.Description);
        return measures.ToJsonString();
    }

    private static SlideDescription? ReadDescription(string measures) =>
        JsonNode.Parse(measures)?[DescriptionKey].Deserialize<SlideDescription>();

    private static string Text(DateTimeOffset time) => time.ToUniversalTime().ToString("O");

    private static DateTimeOffset Time(string text) =>
        DateTimeOffset.Parse(text, CultureInfo.InvariantCulture, DateTimeStyles.RoundtripKind);

    private void Guarded(Action work)
    {
        try
        {
            work();
        }
        catch (SqliteException fault)
        {
            throw CatalogueFaults.Explain(connection.DataSource, fault);
        }
    }

    private object? Scalar(string sql)
    {
        using var command = Command(sql);
        return command.ExecuteScalar();
    }

    private void Execute(string sql)
    {
        using var command = Command(sql);
        command.ExecuteNonQuery();
    }

    /// <summary>Creates a command. All values are parameters, which prevents SQL injection.</summary>
    private SqliteCommand Command(string sql, params ReadOnlySpan<(string Name, object Value)> values)
    {
        var command = connection.CreateCommand();
#pragma warning disable CA2100 // The statements are constants of this class.
        command.CommandText = sql;
#pragma warning restore CA2100
        foreach (var (name, value) in values)
            command.Parameters.AddWithValue(name, value);
        return command;
    }
}
