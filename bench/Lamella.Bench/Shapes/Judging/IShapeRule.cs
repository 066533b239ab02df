namespace Lamella.Bench;

/// <summary>A rule that holds for every study, whatever its shape.</summary>
internal interface IShapeRule
{
    /// <summary>Describes each way in which a study breaks the rule.</summary>
    IEnumerable<string> Judge(StudyTrail trail);
}
