namespace Lamella.Pathology;

/// <summary>Lists the data of a DICOM file that may identify a person, without values.</summary>
internal static class DicomIdentity
{
    private static readonly (DicomTag Tag, IdentifyingKind Kind, string Name)[] Elements =
    [
        (DicomTag.PatientName, IdentifyingKind.Person, "PatientName"),
        (DicomTag.BirthDate, IdentifyingKind.Person, "PatientBirthDate"),
        (DicomTag.PatientSex, IdentifyingKind.Person, "PatientSex"),
        (DicomTag.PatientAge, IdentifyingKind.Person, "PatientAge"),
        (DicomTag.PatientAddress, IdentifyingKind.Person, "PatientAddress"),
        (DicomTag.ReferringPhysician, IdentifyingKind.Person, "ReferringPhysicianName"),
        (DicomTag.PhysiciansOfRecord, IdentifyingKind.Person, "PhysiciansOfRecord"),
        (DicomTag.PerformingPhysician, IdentifyingKind.Person, "PerformingPhysicianName"),
        (DicomTag.ReadingPhysician, IdentifyingKind.Person, "NameOfPhysiciansReadingStudy"),
        (DicomTag.Operators, IdentifyingKind.Person, "OperatorsName"),
        (DicomTag.PatientId, IdentifyingKind.Identifier, "PatientID"),
        (DicomTag.OtherPatientIds, IdentifyingKind.Identifier, "OtherPatientIDs"),
        (DicomTag.AccessionNumber, IdentifyingKind.Identifier, "AccessionNumber"),
        (DicomTag.Container, IdentifyingKind.Identifier, "ContainerIdentifier"),
        (DicomTag.Barcode, IdentifyingKind.Identifier, "BarcodeValue"),
        (DicomTag.StudyId, IdentifyingKind.Identifier, "StudyID"),
        (DicomTag.Study, IdentifyingKind.Identifier, "StudyInstanceUID"),
        (DicomTag.Series, IdentifyingKind.Identifier, "SeriesInstanceUID"),
        (DicomTag.Instance, IdentifyingKind.Identifier, "SOPInstanceUID"),
        (DicomTag.CreationDate, IdentifyingKind.Date, "InstanceCreationDate"),
        (DicomTag.StudyDate, IdentifyingKind.Date, "StudyDate"),
        (DicomTag.SeriesDate, IdentifyingKind.Date, "SeriesDate"),
        (DicomTag.AcquisitionDate, IdentifyingKind.Date, "AcquisitionDate"),
        (DicomTag.ContentDate, IdentifyingKind.Date, "ContentDate"),
        (DicomTag.AcquisitionDateTime, IdentifyingKind.Date, "AcquisitionDateTime"),
        (DicomTag.StudyTime, IdentifyingKind.Date, "StudyTime"),
        (DicomTag.ContentTime, IdentifyingKind.Date, "ContentTime"),
        (DicomTag.Manufacturer, IdentifyingKind.Device, "Manufacturer"),
        (DicomTag.Model, IdentifyingKind.Device, "ManufacturerModelName"),
        (DicomTag.SerialNumber, IdentifyingKind.Device, "DeviceSerialNumber"),
        (DicomTag.Software, IdentifyingKind.Device, "SoftwareVersions"),
        (DicomTag.Station, IdentifyingKind.Device, "StationName"),
        (DicomTag.Institution, IdentifyingKind.Device, "InstitutionName"),
        (DicomTag.LabelText, IdentifyingKind.FreeText, "LabelText"),
        (DicomTag.StudyDescription, IdentifyingKind.FreeText, "StudyDescription"),
        (DicomTag.SeriesDescription, IdentifyingKind.FreeText, "SeriesDescription"),
        (DicomTag.PatientComments, IdentifyingKind.FreeText, "PatientComments"),
        (DicomTag.ImageComments, IdentifyingKind.FreeText, "ImageComments"),
    ];

    /// <param name="image">What the image shows, as its ImageType says.</param>
    public static IEnumerable<IdentifyingInfo> Find(DicomDataSet file, string image)
    {
        if (image == "OVERVIEW")
            yield return new IdentifyingInfo(IdentifyingKind.MacroImage, image);
        else if (image == "LABEL" || file.Text(DicomTag.ShowsLabel) == "YES")
            yield return new IdentifyingInfo(IdentifyingKind.LabelImage, image);
        foreach (var (tag, kind, name) in Elements.Where(element => file.Text(element.Tag).Trim('^').Length > 0))
            yield return new IdentifyingInfo(kind, name);
    }
}
