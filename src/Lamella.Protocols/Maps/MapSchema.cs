using static Lamella.Protocols.SharedSchemas;

namespace Lamella.Protocols;

/// <summary>Every key of a site's map.</summary>
internal static class MapSchema
{
    private static readonly SchemaNode File = new TextSchema(@"^(?![/\\]|[A-Za-z]:)(?!(.*[/\\])?\.\.([/\\]|$)).+$",
        "a path inside the site's data folder, relative, without '..'");

    private static readonly SchemaNode Values = new EitherSchema(Text, new ListSchema(Text, 1));

    /// <summary>The whole file.</summary>
    public static readonly GroupSchema Root = new(
        new("tables", new ListSchema(TableSchema(), 1, 100),
            "Patient tables, joined by patient; the first says which patients there are.", true),
        new("where", new DictionarySchema(Values, "column: value or list of values"),
            "Rows are kept when every named column has one of its values."),
        new("slideKinds", KindSchema(), "Selects slides by the words in their names."),
        new("columns", new DictionarySchema(Text, "variable: column"),
            "The hospital's column for each variable. Default: the column with the variable's name."),
        new("codes", new DictionarySchema(new DictionarySchema(Text, "site's code: study's code"), "variable: {site's code: study's code}"),
            "Translates the hospital's codes into the study's."),
        new("missing", Texts, "Cells that mean 'not known' in every column, beside the empty cell."),
        new("missingIn", new DictionarySchema(Values, "variable: cell or list of cells"), "Cells that mean 'not known' for one variable."),
        new("times", new DictionarySchema(TimeSchema(), "variable: {from: column, to: column or list of columns}"),
            "Variables that are calculated from several columns."),
        new("convert", new DictionarySchema(ConversionSchema(), "variable: {multiplyBy: number, divideBy: number, add: number}"),
            "Numbers in another unit than the study's."),
        new("absent", Texts, "Variables that the hospital has not recorded; they are missing for every patient."),
        new("always", new DictionarySchema(Text, "variable: study's code"),
            "Variables that have the same code for all patients and slides, and so need no column. "
            + "With 'specimen', it may also name the kind of all slides."),
        new("confirmed", Texts, "Variables whose unit or meaning is right, although the checks doubt it. Also the checks of the data that "
            + $"should only warn: {string.Join(", ", DataChecks.All)}."),
        new("split", SplitSchema(), "The column that assigns patients to the training set or the test set."),
        new("slides", SlideSchema(), "A table that names each slide's patient. By default, the bags' names have the patients' ids."),
        new("bags", File, "Folder with the bags."),
        new("owners", new DictionarySchema(Text, "file: patient"), "The patient of a bag that two could own, or none."),
        new("declaredContract", ContractSchema(), "Describes the encoder and tiles of bags that do not state them."),
        new("limit", LimitSchema(), "For trying things out: use only some training rows."));

    private static GroupSchema TableSchema() => new(
        new("file", File, "Delimited text, or an Excel workbook.", true),
        new("patient", Text, "Column with the patient's id, kept as text.", true),
        new("separator", new ChoiceSchema(",", ";", "tab"), "The character between cells. Default: detected."),
        new("decimal", new ChoiceSchema(".", ","), "Decimal mark. Default: detected."),
        new("encoding", Text, "Such as utf-8, windows-1252 or shift_jis. Default: UTF-8, else Windows-1252."),
        new("sheet", Text, "Sheet of a workbook. Default: the largest."),
        new("headerRow", Count(1_000_000), "Line with the column names. Default: detected."),
        new("dates", new ChoiceSchema(DateCell.DayFirst, DateCell.MonthFirst), "How 03/04/2020 is read. Default: detected."));

    private static GroupSchema KindSchema() => new(
        new("only", Values, "A slide is used only if it has one of these words."),
        new("without", Values, "A slide with one of these words is left out."));

    private static GroupSchema TimeSchema() => new(
        new("from", Text, "Column with the first date: the variable is the days since. By default, 'to' holds the time itself."),
        new("to", Values, "Columns of which the first known one counts, such as death and last contact.", true));

    private static GroupSchema ConversionSchema() => new(
        new("multiplyBy", new NumberSchema(-1e12, 1e12), "Factor."),
        new("divideBy", new NumberSchema(1e-12, 1e12), "Divisor."),
        new("add", new NumberSchema(-1e12, 1e12), "What is added afterwards."));

    private static GroupSchema SplitSchema() => new(
        new("column", Text, "The column.", true),
        new("train", Values, "Its values for training rows.", true),
        new("test", Values, "Its values for test rows.", true));

    private static GroupSchema SlideSchema() => new(
        new("file", File, "Delimited text, or an Excel workbook.", true),
        new("slide", Text, "Column with the slide's name.", true),
        new("patient", Text, "Column with the patient's id.", true));

    public static GroupSchema ContractSchema() => new(
        new("encoderSha256", Text, "SHA-256 of the encoder file, or builtin:name:version.", true),
        new("micronsPerPixel", new NumberSchema(0, 100), "Micrometres per pixel of the encoded tiles; 0: not known.", true),
        new("tileSize", CountOrZero(100_000), "Side of a tile in pixels; 0: not known.", true),
        new("preprocessing", Text, "Preprocessing in one line.", true),
        new("dimension", Count(65_536), "Features per tile.", true));

    private static GroupSchema LimitSchema() => new(
        new("train", Count(10_000_000), "Training patients kept.", true),
        new("positives", CountOrZero(10_000_000), "How many of them are of the positive class. Default: as they come."));
}
