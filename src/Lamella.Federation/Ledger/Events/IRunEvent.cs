namespace Lamella.Federation;

/// <summary>An event or a statement about one run.</summary>
internal interface IRunEvent
{
    RunId Run { get; }
}
