using Lamella.Storage;

namespace Lamella.Evidence.Tests;

/// <summary>What stewards sign and papers print changes only on purpose: the records show each change for each way of training.</summary>
public sealed class RecordedTextTests
{
    [Fact]
    public void Dossiers_say_what_is_recorded() => TrainingWays.CompareWithRecord("test/Lamella.Evidence.Tests/dossiers.txt", protocol =>
    {
        var dossier = DossierBuilder.Make(DossierExample.AtNorth with
        {
            Protocol = protocol,
            Metrics = SiteMetrics.AskedBy(protocol),
            Hospital = DossierExample.AtNorth.Hospital! with
            {
                Policy = DossierExample.Policy with { Metrics = SiteMetrics.AskedBy(protocol) },
                Leak = AuditTexts.DescribeRebuilt(protocol, new UpdateLeak(0, 70)),
                Membership = protocol.Privacy is not null ? null
                : new MembershipRisk(70, 35, 12) { WorstOutcomes = new OutcomeRisk(90, 60), ModelOutcomes = new OutcomeRisk(80, 55) },
                History = new DossierHistory(2, ["earlier"], 1, ["south"]),
            },
        });
        return Flatten("", JsonSerializer.SerializeToElement(dossier with { Statements = [] }))
            .Concat(dossier.Statements.SelectMany(s => s.Fields.Select(f => $"Statements.{s.Name}.{f.Name}: {f.InThisStudy}")));
    });

    [Fact]
    public void A_dossier_discloses_that_a_common_code_can_describe_one_hospital()
    {
        static string Describe(int? commonCode)
        {
            var protocol = TrainingWays.Of("perturbed");
            protocol = protocol with { SecureAggregation = protocol.SecureAggregation! with { CommonCode = commonCode } };
            return JsonSerializer.Serialize(DossierBuilder.Make(DossierExample.AtNorth with { Protocol = protocol }));
        }

        Assert.Contains("about 40 patients of one hospital", Describe(40));
        Assert.DoesNotContain("patients of one hospital have it", Describe(null));
    }

    [Fact]
    public void Methods_say_what_is_recorded() => TrainingWays.CompareWithRecord("test/Lamella.Evidence.Tests/methods.txt", protocol =>
        protocol.EachModel().Select(ViewReport)
            .SelectMany(view => MethodsSection.Build(view).Elements("p").Concat(SupplementSection.Build(view).Elements("p")))
            .Select(paragraph => paragraph.Value).Where(text => !text.StartsWith("Software:", StringComparison.Ordinal)));

    /// <summary>Totals of too few patients would give no figures, and so no methods.</summary>
    private static ReportView ViewReport(StudyProtocol model) =>
        FindingsReader.Read(ExampleReports.Model(model with { Reporting = model.Reporting with { Bootstrap = 10 } }, testPerSite: 120));

    /// <summary>Gets a line for each value, and for each record of values.</summary>
    private static IEnumerable<string> Flatten(string path, JsonElement node) => node.ValueKind switch
    {
        JsonValueKind.Array => node.EnumerateArray().SelectMany(item => Flatten(path, item)),
        JsonValueKind.Object when path.Length > 0 && node.EnumerateObject().ToLookup(IsValue) is var keys =>
            keys[false].SelectMany(key => Flatten($"{path}{key.Name}.", key.Value))
                .Append($"{path} {string.Join(" | ", keys[true].Select(key => key.Value))}"),
        JsonValueKind.Object => node.EnumerateObject().SelectMany(key => Flatten($"{key.Name}.", key.Value)),
        _ => [$"{path} {node}"],
    };

    private static bool IsValue(JsonProperty key) => key.Value.ValueKind is not (JsonValueKind.Array or JsonValueKind.Object);
}
