using static Lamella.Bench.TableField;

namespace Lamella.Bench;

/// <summary>What a column of a made-up table contains.</summary>
internal enum TableField
{
    PatientId,
    Age,
    Size,
    Sex,
    Response,
    Time,
    Status,
    Surgery,
    Death,
    Contact,
    SlideFile,
    Hospital,
    Remark,
    CaseNumber,
    RowNumber,
    Nothing,
    Specimen,
    Stain,
    CauseOfDeath,
}

/// <summary>Chooses the columns of a made-up table, their order and their names.</summary>
internal sealed class UntidyHeader
{
    /// <summary>The names of the fields, in their order, as far as a language has its own.</summary>
    private const string English = "patient_id,age,tumour_size,sex,response,time,status,surgery,death,last_contact,slide,hospital,"
        + "comment,case_id,,ki67,specimen,stain,cause_of_death";

    private static readonly string[] OtherLanguages =
    [
        "Patient ID,Age (years),Tumour size,Sex,Response,Follow-up time,Vital status,Date of surgery,Date of death,Last follow-up,"
            + "File name,Centre,Notes",
        "Patientennummer,Alter,Tumorgr\u00f6\u00dfe,Geschlecht,Ansprechen,Zeit,Status,OP-Datum,Sterbedatum,Letzter Kontakt,Datei,Klinik,"
            + "Bemerkung",
        "N\u00b0 patient,\u00c2ge,Taille,Sexe,R\u00e9ponse,Suivi,Statut,Date de chirurgie,Date de d\u00e9c\u00e8s,Dernier contact,Fichier,"
            + "Centre,Remarques",
        "ID paciente,Edad,Tama\u00f1o,Sexo,Respuesta,Tiempo,Estado,Fecha de cirug\u00eda,Fecha de muerte,\u00daltimo contacto,Archivo,"
            + "Hospital,Observaciones",
        "Paziente,Et\u00e0,Dimensione,Sesso,Risposta,Tempo,Stato,Data intervento,Data decesso,Ultimo contatto,Vetrino,Ospedale,Note",
        "Pati\u00ebntnummer,Leeftijd,Grootte,Geslacht,Respons,Tijd,Status,Operatiedatum,Overlijdensdatum,Laatste contact,Bestand,"
            + "Ziekenhuis,Opmerkingen",
    ];

    private readonly string[] names = English.Split(',');

    public UntidyHeader(UntidyPlan plan)
    {
        var chance = new UntidyChance(plan.Seed, "header");
        if (plan.Study is { } study)
            names = new UntidyHeader(study).names;
        if (plan.Has(UntidyWay.HeaderLanguage))
        {
            // A clean twin translates only the numbers, whose names decide on their scales.
            var words = chance.Pick(OtherLanguages).Split(',');
            var (first, end) = plan.IsClean ? ((int)Age, (int)Sex) : (0, words.Length);
            words[first..end].CopyTo(names, first);
        }

        if (plan.Has(UntidyWay.HeaderCapitals))
            names = Array.ConvertAll(names, name => name.ToUpperInvariant());

        Fields = ListFields(plan);
        if (plan.Has(UntidyWay.ColumnOrder))
            Fields = chance.Shuffle(Fields);
        if (plan.Has(UntidyWay.RowNumbers))
            Fields.Insert(0, RowNumber);
        if (plan.Has(UntidyWay.OutcomeOnSecondSheet))
            OnSecondSheet = Fields.FindAll(field => field is >= Response and <= Contact);
    }

    public List<TableField> Fields { get; }

    /// <summary>Gets the fields of a workbook's second sheet, besides the id; none without such a sheet.</summary>
    public List<TableField> OnSecondSheet { get; } = [];

    public string NameOf(TableField field) => names[(int)field];

    private static List<TableField> ListFields(UntidyPlan plan)
    {
        List<TableField> fields = [PatientId, Age, Size, Sex];
        if (plan.Has(UntidyWay.CaseBeforePatient))
            fields.Insert(0, CaseNumber);
        if (plan.HasSlideColumn)
            fields.Add(SlideFile);
        if (plan.Has(UntidyWay.SpecimenInColumn))
            fields.Add(Specimen);
        if (plan.Has(UntidyWay.StainInColumn))
            fields.Add(Stain);
        if (plan.Has(UntidyWay.Hospitals))
            fields.Add(Hospital);
        if (plan.Has(UntidyWay.EmptyColumn))
            fields.Add(Nothing);

        fields.AddRange(plan.Kind.Task switch
        {
            CohortTask.Binary => [Response],
            CohortTask.SurvivalNumbers => [Time, Status],
            _ => [Surgery, Death, Contact, Status],
        });

        // This column contradicts the reversed codes, as the date of death does in a table of dates.
        if (plan.Has(UntidyWay.ReversedEvent) && plan.Kind.Task == CohortTask.SurvivalNumbers)
            fields.Add(CauseOfDeath);
        if (plan.Has(UntidyWay.Remarks) || plan.Has(UntidyWay.RemarksInOtherScripts))
            fields.Add(Remark);
        return fields;
    }
}
