using System.Diagnostics.Metrics;

namespace Lamella.Commands;

/// <summary>
/// Writes the instruments of one meter in Prometheus' text format, version 0.0.4 (prometheus.io, "Exposition formats"). Names have
/// underscores and end with the unit and, for counters, <c>_total</c>.
/// </summary>
internal sealed class PrometheusPage : IDisposable
{
    public const string ContentType = "text/plain; version=0.0.4; charset=utf-8";

    private readonly Lock gate = new();
    private readonly SortedDictionary<string, Family> families = new(StringComparer.Ordinal);
    private readonly MeterListener listener = new();

    /// <summary>Listens to a meter, including instruments that are added later.</summary>
    public PrometheusPage(Meter meter)
    {
        listener.InstrumentPublished = (instrument, heard) =>
        {
            if (instrument.Meter == meter)
                heard.EnableMeasurementEvents(instrument, FamilyOf(instrument));
        };
        listener.SetMeasurementEventCallback<long>((_, value, tags, state) => Record((Family)state!, value, tags));
        listener.SetMeasurementEventCallback<double>((_, value, tags, state) => Record((Family)state!, value, tags));
        listener.Start();
    }

    /// <summary>Writes the page with current values.</summary>
    public string Write()
    {
        var text = new StringBuilder();
        lock (gate)
        {
            // Forget the last values, so that a gauge without a current value is left out.
            foreach (var family in families.Values)
                family.Reset();
            listener.RecordObservableInstruments();
            foreach (var family in families.Values)
                family.Write(text);
        }

        return text.ToString();
    }

    public void Dispose() => listener.Dispose();

    private Family FamilyOf(Instrument instrument)
    {
        var isCounter = instrument is Counter<long> or Counter<double>;
        var name = instrument.Name.Replace('.', '_') + instrument.Unit switch { "s" => "_seconds", "By" => "_bytes", _ => "" }
            + (isCounter ? "_total" : "");
        var bounds = (instrument as Histogram<double>)?.Advice?.HistogramBucketBoundaries;
        var family = new Family(name, instrument.Description ?? "", isCounter ? "counter" : bounds is null ? "gauge" : "histogram",
            bounds is null ? null : [.. bounds]);
        lock (gate)
            families[name] = family;
        return family;
    }

    private void Record(Family family, double value, ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        lock (gate)
            family.Record(value, tags);
    }

    private sealed class Family(string name, string help, string kind, double[]? bounds)
    {
        private readonly SortedDictionary<string, double> values = new(StringComparer.Ordinal);
        private readonly long[] buckets = new long[(bounds?.Length ?? 0) + 1];
        private double sum;

        public void Reset()
        {
            if (kind == "gauge")
                values.Clear();
        }

        public void Record(double value, ReadOnlySpan<KeyValuePair<string, object?>> tags)
        {
            if (bounds is not null)
            {
                var bucket = 0;
                while (bucket < bounds.Length && value > bounds[bucket])
                    bucket++;
                buckets[bucket]++;
                sum += value;
                return;
            }

            var labels = Labels(tags);
            values[labels] = kind == "counter" ? values.GetValueOrDefault(labels) + value : value;
        }

        public void Write(StringBuilder text)
        {
            text.Append($"# HELP {name} {help}\n# TYPE {name} {kind}\n");
            foreach (var (labels, value) in values)
                text.Append($"{name}{labels} {value}\n");
            if (bounds is null)
                return;
            var below = 0L;
            for (var i = 0; i < buckets.Length; i++)
            {
                below += buckets[i];
                var bound = i < bounds.Length ? bounds[i].ToString() : "+Inf";
                text.Append($"{name}_bucket{{le=\"{bound}\"}} {below}\n");
            }

            text.Append($"{name}_sum {sum}\n{name}_count {below}\n");
        }

        private static string Labels(ReadOnlySpan<KeyValuePair<string, object?>> tags)
        {
            if (tags.IsEmpty)
                return "";
            var words = new List<string>();
            foreach (var (key, value) in tags)
                words.Add($"{key}=\"{Escape(Convert.ToString(value) ?? "")}\"");
            return "{" + string.Join(',', words) + "}";
        }

        private static string Escape(string value) => value.Replace("\\", "\\\\").Replace("\"", "\\\"").Replace("\n", "\\n");
    }
}
