namespace Lamella.Architecture.Tests;

/// <summary>
/// Which project of src may know which other, and which packages: the one table that the tests hold the project files against. A project
/// that is not here is an error, so that a new one is thought about first.
/// </summary>
internal static class Arrows
{
    /// <summary>Allowed references by project, without the common prefix; packages may end in <c>*</c>.</summary>
    public static IReadOnlyDictionary<string, (string[] Projects, string[] Packages)> Allowed { get; } =
        new Dictionary<string, (string[], string[])>
        {
            ["Federation"] = ([], []),
            ["Protocols"] = (["Federation"], ["AnyAscii", "YamlDotNet"]),
            ["Storage"] = (["Federation"], ["Microsoft.Data.Sqlite"]),
            ["Transport"] = (["Federation"], ["Grpc.*", "Google.Protobuf"]),
            ["Evidence"] = (["Federation", "Storage"], ["AnyAscii", "MathNet.Numerics"]),
            ["Pathology"] = (["Federation", "Storage"],
                ["CsvHelper", "ExcelDataReader", "Microsoft.Data.Sqlite", "Microsoft.ML.OnnxRuntime", "NetVips", "NetVips.Native.*",
                    "PureHDF"]),
            ["Learning"] = (["Federation", "Storage", "Pathology"], ["TorchSharp", "libtorch-*"]),
            ["Worker"] = (["Federation", "Protocols", "Storage", "Evidence", "Pathology", "Learning"], []),
            ["Commands"] =
            (
                ["Federation", "Protocols", "Storage", "Transport", "Evidence"],
                ["OpenTelemetry", "OpenTelemetry.Exporter.OpenTelemetryProtocol", "OpenTelemetry.Exporter.Prometheus.AspNetCore",
                    "Spectre.Console", "System.CommandLine"]
            ),
            ["Coordinator"] = (["Federation", "Protocols", "Storage", "Transport", "Evidence", "Commands"], ["MailKit", "Npgsql"]),
            ["Site"] = (["Federation", "Protocols", "Storage", "Transport", "Evidence", "Commands"], []),
            ["Simulation"] =
                (["Federation", "Protocols", "Storage", "Evidence", "Pathology", "Learning", "Worker", "Coordinator", "Site"], []),
            ["Demo"] = (["Federation", "Storage", "Pathology"], []),
            ["Web"] = (["Federation", "Storage", "Transport", "Evidence", "Commands"],
                ["Microsoft.AspNetCore.Authentication.OpenIdConnect", "QRCoder"]),
            ["Coordinator.Console"] = (["Federation", "Protocols", "Storage", "Transport", "Evidence", "Commands", "Coordinator", "Web"],
                ["Microsoft.AspNetCore.OpenApi"]),
            ["Site.Console"] = (["Federation", "Protocols", "Storage", "Transport", "Evidence", "Commands", "Site", "Web"], []),
            ["Viewer"] = (["Federation", "Storage", "Transport", "Evidence", "Commands", "Site", "Web"], []),
            ["Fetcher"] = (["Federation", "Protocols", "Storage"], []),
            ["Worker.Program"] = (["Worker"], []),
            ["Site.Program"] = (["Commands", "Site", "Site.Console", "Viewer"], []),
            ["Coordinator.Program"] = (["Commands", "Coordinator", "Coordinator.Console"], []),
            ["Cli"] =
            (
                [
                    "Federation", "Protocols", "Storage", "Transport", "Evidence", "Pathology", "Learning", "Worker", "Commands",
                    "Coordinator", "Site",
                    "Simulation", "Demo", "Fetcher", "Worker.Program", "Site.Program", "Coordinator.Program",
                    "Web", "Coordinator.Console", "Site.Console", "Viewer",
                ],
                []
            ),
        };

    /// <summary>
    /// Who sees patients has no way out, and who has a way out sees no patients: what these must not reach, by whatever path.
    /// </summary>
    public static IReadOnlyDictionary<string, (string[] Projects, string[] Packages)> Walls { get; } =
        new Dictionary<string, (string[], string[])>
        {
            ["Worker.Program"] = (["Transport", "Site", "Coordinator", "Commands", "Fetcher"], ["Grpc.*", "Npgsql", "OpenTelemetry*"]),
            ["Site.Program"] = (["Learning", "Pathology", "Worker", "Coordinator", "Fetcher"], [.. SeesPatients, "MailKit"]),
            ["Fetcher"] = (["Learning", "Pathology", "Worker", "Transport", "Site"], SeesPatients),
            ["Coordinator.Program"] = (["Learning", "Pathology", "Worker", "Site", "Viewer"], SeesPatients),
        };

    private static string[] SeesPatients =>
        ["TorchSharp", "libtorch-*", "Microsoft.ML.OnnxRuntime", "NetVips*", "CsvHelper", "ExcelDataReader", "PureHDF"];
}
