namespace Lamella.Federation;

/// <summary>
/// Follows a patient's row through a head: her clinical values, or one embedding of her slides. No block counts as hiding the row, because
/// norms, activations and linear layers can be undone.
/// </summary>
internal sealed class ModelExposure
{
    private readonly ModelShape shape;

    public ModelExposure(StudyProtocol model)
    {
        shape = UpdateLayout.ShapeOf(model);
        StartsWithRow = shape.Input.Stage == Stage.Vector || model.Inputs.Bags is { Kind: BagKind.Slide };
    }

    /// <summary>Gets whether the first block receives the row. Otherwise it receives tiles.</summary>
    public bool StartsWithRow { get; }

    /// <summary>Gets the width of the widest hidden layer that the row reaches; 0 for none.</summary>
    public int HiddenUnits
    {
        get
        {
            var reached = shape.Blocks.SkipWhile(block => !StartsWithRow && !block.TakesCovariates);
            return reached.Select(CountHiddenUnits).DefaultIfEmpty().Max();
        }
    }

    public double MaxDropout => shape.Blocks.Max(block => block.Exposure.Dropout);

    /// <summary>Gets whether the trial attack can read every input: each must enter a linear layer unchanged.</summary>
    public bool CanBeAttacked
    {
        get
        {
            if (shape.Fusion == Fusion.Late && PatientLayer.FindLateFusion(shape) is null)
                return false;
            var entries = shape.Blocks.Index().Where(block => block.Index == 0 || block.Item.TakesCovariates);
            return entries.All(entry => ReceivesUnchanged(entry.Index));
        }
    }

    private int CountHiddenUnits(BlockPlan block)
    {
        var exposure = block.Exposure;
        return block == shape.Blocks[^1] ? exposure.InnerUnits : Math.Max(exposure.InnerUnits, exposure.OutputUnits);
    }

    private bool ReceivesUnchanged(int firstBlock)
    {
        // Dropout zeroes some values and enlarges the others, so that a recovered row would match no patient.
        var receiver = shape.Blocks.Skip(firstBlock).FirstOrDefault(block => block.Exposure is not { PassesInput: true, Dropout: 0 });
        return receiver is { Exposure.DirectLayers.IsEmpty: false };
    }
}
