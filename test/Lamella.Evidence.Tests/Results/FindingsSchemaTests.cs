using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Lamella.Evidence.Tests;

/// <summary>The schema of findings.json follows from the records and their comments, so it cannot lack a key.</summary>
public sealed class FindingsSchemaTests
{
    private static readonly Dictionary<string, XElement> Comments = new[] { typeof(ReportFindings), typeof(StudyProtocol) }
        .SelectMany(type => XDocument.Load(Path.ChangeExtension(type.Assembly.Location, "xml")).Descendants("member"))
        .DistinctBy(member => member.Attribute("name")!.Value)
        .ToDictionary(member => member.Attribute("name")!.Value);

    [Fact]
    public void The_schema_is_that_of_the_records()
    {
        var options = new JsonSerializerOptions(ResultsFile.Options) { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };
        var exporter = new JsonSchemaExporterOptions { TreatNullObliviousAsNonNullable = true, TransformSchemaNode = Describe };
        var schema = options.GetJsonSchemaAsNode(typeof(ReportFindings), exporter).AsObject();
        schema.Insert(0, "$schema", "https://json-schema.org/draft/2020-12/schema");
        schema.Insert(1, "title", "Lamella's findings.json");

        var current = Path.Combine(AppContext.BaseDirectory, "findings.schema.json");
        File.WriteAllText(current, schema.ToJsonString(options) + "\n");

        var committed = File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "docs", "findings.schema.json"));
        Assert.True(File.ReadAllText(current) == committed, $"Update it: cp {current} docs/");
    }

    private static JsonNode Describe(JsonSchemaExporterContext context, JsonNode schema)
    {
        var type = Nullable.GetUnderlyingType(context.TypeInfo.Type) ?? context.TypeInfo.Type;

        // A number that is not finite is written as null.
        if (type == typeof(double))
            schema = new JsonObject { ["type"] = new JsonArray("number", "null") };
        if (type == typeof(SiteId) || type == typeof(PatientScope))
            schema = new JsonObject { ["type"] = type == context.TypeInfo.Type ? "string" : new JsonArray("string", "null") };
        if (schema is not JsonObject node)
            return schema;

        if (FindComment(context.PropertyInfo?.AttributeProvider as PropertyInfo) is { } comment)
            node.Insert(0, "description", comment);
        DropOmittedKeys(context.TypeInfo, node);
        return node;
    }

    /// <summary>The exporter requires each parameter of a constructor, also one that is not always written.</summary>
    private static void DropOmittedKeys(JsonTypeInfo type, JsonObject node)
    {
        if (node["required"] is not JsonArray required)
            return;

        var omitted = type.Properties.Where(property => property.ShouldSerialize is not null).Select(property => property.Name).ToList();
        required.RemoveAll(name => omitted.Contains($"{name}"));
    }

    private static string? FindComment(PropertyInfo? property)
    {
        var name = $"P:{property?.DeclaringType!.FullName}.{property?.Name}";
        if (Comments.GetValueOrDefault(name)?.Element("summary") is not { } summary)
            return null;

        var text = Regex.Replace(string.Concat(summary.Nodes().Select(ToText)), @"\s+", " ").Trim();
        text = Regex.Replace(text, "^Gets ", "");
        return char.ToUpperInvariant(text[0]) + text[1..];
    }

    private static string ToText(XNode node)
    {
        if (node is not XElement element)
            return ((XText)node).Value;
        if ((element.Attribute("cref") ?? element.Attribute("name")) is not { } target)
            return element.Value;
        return JsonNamingPolicy.CamelCase.ConvertName(target.Value.Split('.')[^1]);
    }
}
