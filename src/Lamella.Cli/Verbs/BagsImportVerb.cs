namespace Lamella.Cli;

/// <summary><c>bags import FILE --out DIR</c>: imports bags from a table with one instance per row.</summary>
internal static class BagsImportVerb
{
    public static Command Create()
    {
        var file = new Argument<string?>("file") { Description = "The table, instead of --table.", Arity = ArgumentArity.ZeroOrOne };
        var table = new Option<string?>("--table")
        {
            Description = "Table (CSV) with one instance per row: a column with the bag's id, one with its outcome, and the features.",
        };
        var output = new Option<string>("--out") { Description = "Folder for the bags and patients.csv.", Required = true };
        var bag = new Option<int>("--bag-column")
        {
            Description = "Column number of the bag's id, counted from 0.",
            DefaultValueFactory = _ => 1
        };
        var outcome = new Option<int>("--outcome-column")
        {
            Description = "Column number of the outcome, counted from 0; -1 if the table has none.",
            DefaultValueFactory = _ => 0
        };
        var header = new Option<bool>("--header") { Description = "The first row is a header." };
        var divide =
            new Option<double>("--divide-by") { Description = "Divide every feature by this number.", DefaultValueFactory = _ => 1 };
        var command = new Command("import",
            "Import feature bags from a table of instances.") { file, table, output, bag, outcome, header, divide };
        command.Validators.Add(result =>
        {
            if (result.GetValue(file) is null == result.GetValue(table) is null)
                result.AddError("Give the table once: as FILE, or with --table FILE.");
        });
        command.SetAction((parsed, cancellation) =>
        {
            var (bags, instances) = InstanceImport.Run(
                new InstanceImportOptions
                {
                    File = parsed.GetValue(file) ?? parsed.GetValue(table)!,
                    OutputFolder = parsed.GetRequiredValue(output),
                    BagColumn = parsed.GetValue(bag),
                    OutcomeColumn = parsed.GetValue(outcome) is >= 0 and var column ? column : null,
                    HasHeader = parsed.GetValue(header),
                    DivideBy = parsed.GetValue(divide),
                },
                cancellation);
            Console.WriteLine($"Wrote {bags} bags with {instances} instances to {parsed.GetRequiredValue(output)}.");
            return Task.FromResult(0);
        });
        return command;
    }
}
