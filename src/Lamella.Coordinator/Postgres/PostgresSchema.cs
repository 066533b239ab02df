using Npgsql;

namespace Lamella.Coordinator;

/// <summary>Creates and checks the tables of a ledger.</summary>
internal static class PostgresSchema
{
    private const int Version = 1;

    /// <summary>Creates the tables if there are none; the caller holds the lock.</summary>
    /// <exception cref="LamellaException">The schema contains other tables, or has a newer version.</exception>
    public static void EnsureCreated(NpgsqlConnection connection, PostgresLocation place)
    {
        if (!(bool)Scalar(connection,
            $"SELECT EXISTS (SELECT FROM pg_class WHERE relnamespace = to_regnamespace('{place.Schema}') AND relkind = 'r')")!)
            Make(connection, place);
        if (Scalar(connection, $"SELECT to_regclass('{place.Schema}.ledger_version')::text") is not string)
            throw PostgresErrors.Unreadable(place, "the schema contains other tables", "Use another schema.");
        var version = (int)Scalar(connection, $"SELECT coalesce(max(version), 0) FROM {place.Schema}.ledger_version")!;
        FormatVersion.Require(place.Name, version, Version);
        if (version != Version)
            throw PostgresErrors.Unreadable(place, $"it has version {version}; this program supports {Version}",
                "Open it with the program version that wrote it.");
    }

    /// <summary>Creates the tables; uses an existing schema, which a user with more rights may have created.</summary>
    private static void Make(NpgsqlConnection connection, PostgresLocation place)
    {
        var isThere = Scalar(connection, $"SELECT to_regnamespace('{place.Schema}')::text") is string;
        using var transaction = connection.BeginTransaction();
        using var command = new NpgsqlCommand(
            $"""
            {(isThere ? "" : $"CREATE SCHEMA {place.Schema};")}
            CREATE TABLE {place.Schema}.entries(idx bigint PRIMARY KEY, previous text NOT NULL, time bigint NOT NULL, signer text NOT NULL,
            body bytea NOT NULL, hash text NOT NULL, signature bytea NOT NULL);
            CREATE TABLE {place.Schema}.ledger_version(version integer NOT NULL);
            INSERT INTO {place.Schema}.ledger_version VALUES ({Version});
            """,
            connection,
            transaction);
        command.ExecuteNonQuery();
        transaction.Commit();
    }

    private static object? Scalar(NpgsqlConnection connection, string query)
    {
        using var command = new NpgsqlCommand(query, connection);
        return command.ExecuteScalar();
    }
}
