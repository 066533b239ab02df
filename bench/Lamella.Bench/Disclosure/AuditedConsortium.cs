namespace Lamella.Bench;

/// <summary>
/// A made-up consortium of two to six lopsided hospitals with 60 to 300 patients. Some hospitals are tiny, and some have one outcome
/// only. An odd seed also gets 5 to 40 new patients for a retraining.
/// </summary>
internal sealed class AuditedConsortium
{
    /// <summary>The name that a pilot gives to its only hospital.</summary>
    private const string PilotSite = "site-1";

    private static readonly string[] Names = ["alder", "birch", "cedar", "elm", "fir", "hazel"];

    private RandomStream random;

    /// <param name="isPooled">Whether its data are on one computer. It is then not retrained.</param>
    /// <param name="isAlone">Whether it is only one hospital, which runs a pilot on its own computer.</param>
    public AuditedConsortium(int seed, bool isPooled = false, bool isAlone = false)
    {
        random = new RandomStream((ulong)seed, "audited-consortium", Purposes.Synthetic, 0);
        IsLocal = isPooled || isAlone;
        IsRetrained = seed % 2 == 1 && !IsLocal;
        IsSurvival = seed % 5 == 3;
        Outcomes = IsSurvival ? ["censored", "event"] : ["no", "yes"];
        if (seed % 5 == 4)
            Outcomes = ["no", "partly", "yes"];
        Hospitals = isAlone ? [PilotSite] : Names[..(2 + random.NextInt(5))];
        var external = Hospitals.Length > 3 ? random.NextInt(Hospitals.Length - 2) : 0;
        External = Hospitals[^external..];

        var rates = new List<double>();
        foreach (var (place, hospital) in Hospitals.Index())
        {
            var (size, rate) = DrawHospital(place);
            rates.Add(rate);
            AddPatients(hospital, size, rate, isNew: false);
        }

        if (IsRetrained)
            AddNewPatients(rates);
    }

    /// <summary>Gets whether all data are on one computer.</summary>
    public bool IsLocal { get; }

    public bool IsAlone => Hospitals.Length == 1;

    public bool IsRetrained { get; }

    public bool IsSurvival { get; }

    public string[] Outcomes { get; }

    public string[] Hospitals { get; }

    public string[] External { get; }

    public List<AuditedPatient> Patients { get; } = [];

    public string[] ListGroup(bool isExternal) => isExternal ? External : [.. Hospitals.Except(External)];

    public void WriteTable(string file, bool withNew)
    {
        List<string> lines = [$"patient_id,hospital,age,grade,marker,{(IsSurvival ? "months," : "")}outcome"];
        foreach (var (number, patient) in Patients.Where(patient => withNew || !patient.IsNew).Index())
        {
            var outcome = patient.Outcome == AuditedPatient.Excluded ? "" : patient.Outcome;
            if (IsSurvival)
                outcome = $"{patient.Months},{outcome.Replace("censored", "0").Replace("event", "1")}";
            lines.Add($"P{number:000},{patient.Hospital},{patient.Age},{patient.Grade},{patient.Marker},{outcome}");
        }

        File.WriteAllLines(file, lines);
    }

    /// <summary>Gives each patient a bag of features that are only noise.</summary>
    public void WriteFeatures(string folder)
    {
        const int Tiles = 4, Features = 4;
        Directory.CreateDirectory(folder);
        for (var number = 0; number < Patients.Count; number++)
        {
            var values = Enumerable.Range(0, Tiles * Features).Select(_ => (float)random.NextGaussian()).ToList();
            File.WriteAllBytes(Path.Combine(folder, $"P{number:000}.npy"), TinyFiles.MakeBag(values, Features));
        }
    }

    private (int Size, double Rate) DrawHospital(int place)
    {
        var usual = 0.25 + (0.25 * random.NextDouble());

        // A small pilot has more rare grades and missing values.
        if (IsAlone)
            return (25 + random.NextInt(60), usual);
        if (place == 0)
            return (45 + random.NextInt(40), usual);
        if (place == 1)
            return (20 + random.NextInt(30), random.NextInt(4) == 0 ? 0.05 : usual);
        return random.NextInt(7) switch
        {
            0 => (1 + random.NextInt(4), usual),
            1 => (6 + random.NextInt(24), 0),
            2 => (6 + random.NextInt(12), usual),
            3 => (20 + random.NextInt(20), 0.07),
            _ => (25 + random.NextInt(15), usual),
        };
    }

    /// <summary>A hospital gains at least five patients, because fewer would wait for a later retraining.</summary>
    private void AddNewPatients(List<double> rates)
    {
        var left = 5 + random.NextInt(36);
        while (left > 0)
        {
            var place = random.NextInt(Hospitals.Length);
            var size = left < 10 || random.NextInt(2) == 0 ? left : 5 + random.NextInt(left - 9);
            AddPatients(Hospitals[place], size, rates[place], isNew: true);
            left -= size;
        }
    }

    private void AddPatients(string hospital, int size, double rate, bool isNew)
    {
        for (var i = 0; i < size; i++)
        {
            var risk = random.NextGaussian();
            var odds = Math.Exp(risk) * rate / (1 - rate);
            var hasEvent = random.NextDouble() < odds / (1 + odds);
            var outcome = hasEvent ? Outcomes[1 + random.NextInt(Outcomes.Length - 1)] : Outcomes[0];
            var patient = new AuditedPatient(hospital, isNew, outcome)
            {
                Age = (int)Math.Round(60 + (10 * risk)),
                Grade = $"G{1 + ((random.NextInt(5) + 1) / 2)}",
                Marker = random.NextInt(15) == 0 ? null : Math.Round(80 * random.NextDouble(), 1),
                Months = Math.Round((hasEvent ? 60 : 100) * random.NextDouble(), 1) + 0.25,
            };
            Patients.Add(patient);
            if (random.NextInt(15) == 0)
                Patients.Add(patient with { Outcome = AuditedPatient.Excluded, Age = 40 + random.NextInt(40) });
        }
    }
}

internal sealed record AuditedPatient(string Hospital, bool IsNew, string Outcome)
{
    /// <summary>Stands for the outcome of a patient who has none, and is therefore not analysed.</summary>
    public const string Excluded = "excluded";

    public int Age { get; init; }

    public string Grade { get; init; } = "";

    public double? Marker { get; init; }

    public double Months { get; init; }

    /// <param name="variable">A column; a number is followed by its cut, as in "age 60".</param>
    public string GetLevel(string variable) => variable.Split(' ') switch
    {
        ["grade"] => Grade,
        ["marker"] => Marker is null ? "missing" : "known",
        ["marker", _] when Marker is null => "missing",
        ["marker", var cut] => Compare(Marker!.Value, cut),
        ["age", var cut] => Compare(Age, cut),
        ["months", var cut] => Compare(Months, cut),
        _ => "",
    };

    private static string Compare(double value, string cut) => value < double.Parse(cut) ? "below" : "above";
}
