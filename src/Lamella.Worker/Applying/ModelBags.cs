namespace Lamella.Worker;

/// <summary>Opens the bags of new patients, and refuses features that were made otherwise than those of the model's study.</summary>
internal sealed class ModelBags
{
    private readonly TrainedModel model;
    private readonly List<string> notes;

    /// <summary>What the bags must match.</summary>
    private readonly BagInput input;

    /// <param name="notes">Receives what could not be checked.</param>
    public ModelBags(TrainedModel model, SiteSource source, List<string> notes)
    {
        this.model = model;
        this.notes = notes;
        input = model.Protocol.Inputs.Bags!;
        Source = source;

        // A bare folder has no map that could declare a contract. Whatever its files state must agree with the study's.
        var isBare = source.Map is { Tables.IsEmpty: true, DeclaredContract: null };
        if (!isBare || ForeignFeatures.Propose(source.Map.Bags, encoder: "") is not { } stated)
            return;

        Source = source with { Map = source.Map with { DeclaredContract = model.Features is { NamesEncoder: true } own ? own : stated } };
        if (!stated.NamesEncoder && input.ContractSha256.Length > 0)
        {
            var used = model.Features is { } known ? $" ({PrintableText.Of(known.EncoderSha256)})" : "";
            notes.Add($"Not checked: whether these features are from the study's encoder{used}. The files do not name theirs.");
            input = input with { ContractSha256 = "" };
        }
        else if (model.Features is null && input.Extraction is null && stated.Preprocessing == ForeignContract.AsStated
            && input.GetContractFault(stated) is not null)
        {
            // The passport has only a hash, and a study of 0.4.0 declared such files in its own words.
            notes.Add($"WARNING: these features are from the encoder {stated.EncoderSha256}, and the study declared its own "
                + "differently. Ask those who trained the model whether they used the same.");
            input = input with { ContractSha256 = "" };
        }
    }

    /// <summary>Gets the source, with the contract that its bags are read under.</summary>
    public SiteSource Source { get; }

    /// <exception cref="LamellaException">The bags are missing or invalid, or have another contract.</exception>
    public SiteBags Open(Cohort cohort)
    {
        var bags = SiteBags.Open(cohort, site: null, Source, model.Protocol.Inputs.Bags!, model.Protocol.Seeds[0]);
        if (input.GetContractFault(bags.Contract) is { } fault)
            throw new LamellaException(ErrorCodes.ContractMismatch, fault, DescribeRemedy(model, bags.Contract));

        var headers = cohort.Test.SelectMany(patient => bags.ReadHeaders(patient.Id));
        if (bags.Contract.Declared)
            notes.AddRange(ForeignComparison.ListWarnings(headers).Select(text => $"WARNING: {text}"));
        return bags;
    }

    private static string DescribeRemedy(TrainedModel model, FeatureContract found)
    {
        if (model.Protocol.Inputs.Bags!.Extraction is not null)
        {
            return $"Extract the slides as the passport's {PassportFolder.Card} says: "
                + $"./lamella slides extract SLIDES --contract PASSPORT/{PassportFolder.Extraction} --out STORE";
        }

        var study = model.Features;
        if (study is { Declared: true })
            return "The model fits only features like those of its study. Extract them in that way, and then write into the map:\n"
                + MapWriter.Declare(study);
        if (study is null && found.Declared)
            return "Ask those who trained the model for 'declaredContract' in their maps, or for contract.json of their slide store. "
                + "Extract the features as that says.";
        return "Ask those who trained the model for contract.json of a slide store, and extract with it: "
            + "./lamella slides extract SLIDES --contract contract.json --out STORE";
    }
}
