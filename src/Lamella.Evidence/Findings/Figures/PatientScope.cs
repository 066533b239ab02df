using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>The patients whom a figure is about, and how they are taken together.</summary>
/// <param name="Site">The hospital of the kind <see cref="FigureKind.Hospital"/>.</param>
[JsonConverter(typeof(ByName))]
internal readonly record struct PatientScope(FigureKind Kind, SiteId? Site = null)
{
    public static PatientScope Overall { get; } = new(FigureKind.Overall);

    public static PatientScope WithinHospitals { get; } = new(FigureKind.WithinHospitals);

    public static PatientScope MeanOfHospitals { get; } = new(FigureKind.MeanOfHospitals);

    public static PatientScope External { get; } = new(FigureKind.External);

    public static PatientScope TestSet { get; } = new(FigureKind.TestSet);

    public static PatientScope At(SiteId site) => new(FigureKind.Hospital, site);

    public static PatientScope Of(PatientGroup group) => new(GroupWords.Of(group).Kind);

    private sealed class ByName : JsonConverter<PatientScope>
    {
        public override PatientScope Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            RowNames.ReadScope(reader.GetString() ?? "");

        public override void Write(Utf8JsonWriter writer, PatientScope value, JsonSerializerOptions options) =>
            writer.WriteStringValue(RowNames.Of(value));
    }
}
