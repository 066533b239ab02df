namespace Lamella.Protocols;

/// <summary>Shapes that several sections of a protocol share.</summary>
internal static class SharedSchemas
{
    /// <summary>A site's or study's short name, as <see cref="Lamella.Federation.SiteId"/> asks.</summary>
    public static readonly SchemaNode Id = new TextSchema("^[a-z0-9][a-z0-9_-]{0,39}$",
        "1 to 40 of a-z, 0-9, '-' and '_', starting with a letter or digit");

    public static readonly SchemaNode Text = new TextSchema();

    /// <summary>The SHA-256 of a file or contract.</summary>
    public static readonly SchemaNode Sha256 = new TextSchema("^[0-9a-f]{64}$", "64 lower-case hex digits");

    /// <summary>The first digits of a study's hash, as pages and commands show them.</summary>
    public static readonly SchemaNode ShortHash = new TextSchema("^[0-9a-f]{12}$", "12 lower-case hex digits");

    /// <summary>True or false.</summary>
    public static readonly SchemaNode Flag = new FlagSchema();

    /// <summary>A list of texts.</summary>
    public static readonly SchemaNode Texts = new ListSchema(Text);

    /// <summary>A decay or momentum: 0 to below 1.</summary>
    public static readonly SchemaNode Decay = new NumberSchema(0, 1, isMaxExclusive: true);

    /// <summary>A learning rate or other positive factor.</summary>
    public static readonly SchemaNode Rate = new NumberSchema(0, 1000, isMinExclusive: true);

    public static readonly SchemaNode Seed = new IntegerSchema(0, long.MaxValue);

    /// <summary>A count of at least one.</summary>
    public static SchemaNode Count(long max) => new IntegerSchema(1, max);

    /// <summary>A count that may be zero.</summary>
    public static SchemaNode CountOrZero(long max) => new IntegerSchema(0, max);
}
