namespace Lamella.Worker;

/// <summary>Observes training in one place without affecting it.</summary>
internal interface ICentralTrainingObserver
{
    /// <summary>Reports a completed step.</summary>
    /// <param name="step">The step within its pass.</param>
    /// <param name="before">Steps of earlier passes.</param>
    /// <param name="total">Steps of all passes.</param>
    void OnStep(StepProgress step, int before, int total);

    /// <summary>Stores a checkpoint atomically.</summary>
    void SaveCheckpoint(string file, TrainingCheckpoint checkpoint);

    /// <summary>Reports a completed and stored pass.</summary>
    void OnUnitFinished(int unit, int units)
    {
    }
}
