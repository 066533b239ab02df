namespace Lamella.Simulation;

/// <summary>Reports the progress of a study. Every member has an empty default.</summary>
public interface ISimulationProgress
{
    /// <summary>Reports a note, e.g. excluded rows or a site with only one class.</summary>
    void WriteNote(string text)
    {
    }

    /// <summary>Reports how much of the data is loaded; comes before <see cref="OnPlanned"/>.</summary>
    /// <param name="stage">What is being counted, for people.</param>
    void OnLoading(string stage, int done, int total)
    {
    }

    /// <summary>Reports a model's total number of units (rounds or epochs), including finished ones. Each call starts a phase.</summary>
    void OnPlanned(int units)
    {
    }

    /// <summary>Reports the expected work of an arm, before it starts.</summary>
    void OnArmPlanned(PlannedArm arm)
    {
    }

    /// <summary>Reports that an arm needs no more units: it is complete, has stopped early, or was finished by an earlier run.</summary>
    void OnArmFinished(string arm)
    {
    }

    /// <summary>Reports a finished unit of an arm.</summary>
    /// <param name="arm">The arm with strategy and seed, for people.</param>
    void OnUnitFinished(string arm, int done, int total)
    {
    }

    /// <summary>Reports a finished training step.</summary>
    /// <param name="done">Finished steps of this unit.</param>
    /// <param name="total">Total steps of this unit.</param>
    void OnStepFinished(string arm, string site, int done, int total)
    {
    }
}
