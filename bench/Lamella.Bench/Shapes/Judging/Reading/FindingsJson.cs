using System.Text.Json.Nodes;

namespace Lamella.Bench;

/// <summary>findings.json, as a script in R or Python reads it.</summary>
internal sealed class FindingsJson(string file)
{
    private static readonly string[] Questions = ["accuracy", "together", "elsewhere", "slides"];

    private readonly JsonNode root = JsonNode.Parse(File.ReadAllText(file))!;

    public bool IsLocal => root["isLocal"] is not null;

    public IEnumerable<JsonNode> Figures => root["figures"]!.AsArray().OfType<JsonNode>();

    /// <summary>Gets the study's figures and the further ones of each held-out group, each with the scope of its group.</summary>
    public IEnumerable<(string Group, JsonNode Figure)> FiguresByGroup
    {
        get
        {
            var heldOut = from one in root["groups"]?.AsArray().Skip(1) ?? []
                          from figure in one!["figures"]!.AsArray()
                          select ($"{one["group"]}", figure!);
            return Figures.Select(figure => (StatedFigure.Overall, figure)).Concat(heldOut);
        }
    }

    public IEnumerable<string> Answers =>
        Questions.Select(question => root[question]).Append(root["tissue"]?["answer"]).Append(root["sampleSize"]?["answer"])
            .Select(answer => (string?)answer?["headline"]).OfType<string>().Select(ReportPage.Normalise);

    /// <summary>Lists the groups that have a flow of patients, each with its scope and its effects.</summary>
    public IEnumerable<(string Scope, JsonNode Group, JsonNode Effects)> ListCountedGroups()
    {
        foreach (var (i, group) in (root["groups"]?.AsArray() ?? []).Index().Where(one => one.Item!["flow"] is not null))
        {
            var name = $"{group!["group"]}";
            var effects = root["effects"]!.AsArray().First(one => $"{one!["group"]}" == name)!;
            yield return (i == 0 ? StatedFigure.Overall : name, group, effects);
        }
    }

    /// <summary>Lists the figures about the federated model alone, without differences and ratios.</summary>
    public IEnumerable<StatedFigure> ListFigures()
    {
        foreach (var (group, figure) in FiguresByGroup)
        {
            var sites = figure["sites"]?.AsArray().Select(site => $"{site}").ToList();
            var scope = $"{figure["kind"]}" switch
            {
                "overall" => StatedFigure.Overall,
                "within-hospitals" => StatedFigure.Within,
                "mean-of-hospitals" => StatedFigure.MeanOfHospitals,
                "external" => StatedFigure.External,
                "test-set" => StatedFigure.TestSet,
                "hospital" => StatedFigure.HospitalPrefix + sites?.FirstOrDefault(),
                _ => null,
            };
            if (scope is null || (double?)figure["value"] is not { } value)
                continue;
            yield return new StatedFigure("findings.json", scope, value)
            {
                Low = (double?)figure["low"],
                High = (double?)figure["high"],
                Patients = (double?)figure["patients"],
                Hospitals = (double?)figure["hospitals"],
                Sites = sites,
                WithinGroup = group,
            };
        }
    }
}
