namespace Lamella.Protocols.Tests;

public sealed class CrossCheckTests
{
    [Theory]
    [InlineData("clinical: all", "clinical: [days]", "inputs.clinical[0]", "known only later")]
    [InlineData("clinical: all", "clinical: [note]", "inputs.clinical[0]", "type text")]
    [InlineData("clinical: all", "clinical: [relapse]", "inputs.clinical[0]", "is the outcome")]
    [InlineData("clinical: all", "clinical: [agee]", "inputs.clinical[0]", "Did you mean 'age'?")]
    [InlineData("clinical: all", "clinical: [age, age]", "inputs.clinical[1]", "given twice")]
    [InlineData("clinical: all", "clinical: []", "inputs", "nothing to predict from")]
    [InlineData("clinical: all", "clinical: all, bags: {dimension: 8}", "inputs.fusion", "not how they meet")]
    [InlineData("clinical: all", "clinical: all, fusion: late", "inputs.fusion", "nothing to fuse")]
    [InlineData("{kind: binary, outcome: relapse, positive: yes}", "{kind: binary, outcome: relapse, positive: maybe}", "task.positive",
        "not a code")]
    [InlineData("{kind: binary, outcome: relapse, positive: yes}", "{kind: survival, time: relapse, event: er}", "task.time",
        "of type code")]
    [InlineData("{kind: binary, outcome: relapse, positive: yes}", "{kind: survival, time: days, event: relapse}", "task.event",
        "codes no, yes")]
    [InlineData("{kind: binary, outcome: relapse, positive: yes}", "{kind: multiclass, outcome: relapse, classes: [no, later]}",
        "task.classes[1]", "not a code")]
    [InlineData("{id: south}", "{id: north}", "sites[1]", "given twice")]
    [InlineData("quorum: {sites: 2}", "quorum: {sites: 3}", "quorum.sites", "2 train")]
    [InlineData("quorum: {sites: 2}", "quorum: {sampleShare: 0}", "quorum.sampleShare", "does not fit")]
    [InlineData("quorum: {sites: 2}", "quorum: {required: [north, nowhere]}", "quorum.required[1]", "not a training site")]
    [InlineData("quorum: {sites: 2}", "quorum: {required: [away]}", "quorum.required[0]", "not a training site")]
    [InlineData("quorum: {sites: 2}", "quorum: {required: [north, north]}", "quorum.required[1]", "given twice")]
    [InlineData("batch: 8", "batch: 8\n  classWeights: [1, 2, 3]", "training.classWeights", "3 weights are given for 2 classes")]
    [InlineData("batch: 8", "batch: 8\n  tilesPerStep: 5", "training.tilesPerStep", "not the tiles")]
    [InlineData("batch: 8", "batch: 8\n  roundEpochs: 1", "training", "Both roundSteps and roundEpochs")]
    [InlineData("batch: 8", "batch: 8\n  earlyStopping: {share: .5, patience: 2}", "training.earlyStopping.share", "does not fit")]
    [InlineData("batch: 8", "batch: 8\n  earlyStopping: {share: .2, patience: 0}", "training.earlyStopping.patience", "does not fit")]
    [InlineData("- {kind: fedavg}", "- {kind: fedavg, name: FedProx}", "strategies[1]", "given twice")]
    [InlineData("- {kind: fedavg}", "- {kind: fedavg, optimiser: {kind: adam, momentum: .9}}", "strategies[0].optimiser.momentum",
        "belongs to sgd")]
    [InlineData("model: {head: logistic}", "model: {head: deepmil}", "model.head", "no bags")]
    [InlineData("model: {head: logistic}", "model: {head: logistic, width: 8}", "model.width", "has no option")]
    [InlineData("model: {head: logistic}", "model: {blocks: [{gatedAttention: 8}]}", "model", "needs tiles")]
    [InlineData("model: {head: logistic}", "model: {blocks: [{linear: 8}, {actvation: relu}]}", "model.blocks[1]",
        "Did you mean 'activation'?")]
    [InlineData("model: {head: logistic}", "model: {blocks: [{linear: {out: 9000}}]}", "model.blocks[0].linear.out", "does not fit")]
    [InlineData("model: {head: logistic}", "model: {head: mlp, maxParameters: 10}", "model", "exceed the limit")]
    [InlineData("codes: [no, yes]", "codes: [no, yes, yes]", "dictionary[3].codes[2]", "given twice")]
    [InlineData("codes: [G1, G2, G3]", "codes: [G1, GX]", "dictionary[1].codes", "both an allowed and a missing code")]
    [InlineData("{name: days, type: number", "{name: age, type: number", "dictionary[4]", "given twice")]
    [InlineData("{name: note, type: text", "{name: note, type: code", "dictionary[5].codes", "needs its codes")]
    [InlineData("seeds: [42, 43]", "seeds: [42, 42]", "seeds[1]", "given twice")]
    [InlineData("quorum: {sites: 2}", "baselines: {local: false}", "baselines.ensemble", "local is false")]
    public void One_wrong_thing_gives_one_fault(string part, string replacement, string path, string words)
    {
        var fault = Assert.Single(ProtocolReader.Read(StudyTexts.With(part, replacement)).Faults);

        Assert.Equal(path, fault.Path);
        Assert.Contains(words, fault.Wrong);
        Assert.True(fault.Line > 0);
    }

    [Fact]
    public void The_quorum_is_read_with_its_sites_in_order()
    {
        var text = StudyTexts.With("quorum: {sites: 2}", "quorum: {sites: 2, sampleShare: .6, required: [south, north]}");

        var quorum = ProtocolReader.ParseOrThrow(text, "the test").Quorum;

        Assert.Equal((2, .6), (quorum.Sites, quorum.SampleShare));
        Assert.Equal([new SiteId("north"), new SiteId("south")], quorum.Required!.Value);
    }

    [Fact]
    public void A_survival_batch_of_one_is_refused_since_it_teaches_nothing()
    {
        var text = StudyTexts.With("batch: 8", "batch: 1")
            .Replace("{kind: binary, outcome: relapse, positive: yes}", "{kind: survival, time: days, event: er}");

        Assert.Contains(ProtocolReader.Read(text).Faults, f => f.Path == "training.batch" && f.Wrong.Contains("nobody to compare"));
    }

    [Fact]
    public void A_study_of_external_sites_alone_has_nothing_to_train_on()
    {
        var text = StudyTexts.With("role: train", "role: external").Replace("{id: south}", "{id: south, role: external}");

        Assert.Contains("nothing to train on", Assert.Single(ProtocolReader.Read(text).Faults).Wrong);
    }
}
