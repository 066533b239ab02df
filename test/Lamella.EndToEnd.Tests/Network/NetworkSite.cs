using System.Net;

namespace Lamella.EndToEnd.Tests;

/// <summary>A site of a <see cref="NetworkFederation"/>, with the production handler as its work.</summary>
internal sealed class NetworkSite : IAsyncDisposable
{
    private readonly RunningSite site;
    private readonly LocalTrainer trainer;

    public NetworkSite(SmallFederation study, SiteFolder folder, TimeProvider time, IWebProxy? proxy = null)
    {
        var id = SiteIdentity.SiteOf(folder.Identity);
        (var handler, _, trainer) = study.HandlerOf(id, folder.JobsOf(ProtocolEncoding.Hash(study.Protocol)));
        site = new RunningSite(folder, (round, job, progress, cancellation) =>
        {
            FileStream? Open(string name) => round.Inputs.Any(i => i.Name == name) ? File.OpenRead(job.GetInputFile(name)) : null;
            using var model = Open(JobFolder.Model)!;
            using var control = Open(JobFolder.Control);
            using var totals = Open(JobFolder.Aggregates);
            var (made, path) = handler.Handle(round.Order, new RoundInputs(model, control, totals), step =>
            {
                study.Stepped?.Invoke(id, step.Done);
                progress(new JobProgress(step.Done, step.Steps, step.Loss));
            }, cancellation);
            Directory.CreateDirectory(Path.GetDirectoryName(job.UpdateOf(round.Order))!);
            File.Copy(path, job.UpdateOf(round.Order), overwrite: true);
            return made;
        }, time, proxy);
    }

    public SiteHost Host => site.Host;

    /// <summary>Thumbprint of the certificate in use.</summary>
    public string Thumbprint => site.Identity.Certificate.Thumbprint;

    /// <summary>Approves the study as soon as its copy of the ledger has it.</summary>
    public async Task ApproveAsync(SmallFederation study)
    {
        var name = ProtocolEncoding.Hash(study.Protocol);
        var patients = study.Hospitals.Single(h => h.Site == site.Identity.Site.Value).Patients.Count;
        site.Bind(name);
        await Host.WhenAsync(agent => agent.View.Studies.ContainsKey(name));
        await Host.RunAsync(agent =>
        {
            agent.Approve(name, "test", SiteMetrics.AskedBy(study.Protocol), "Dr Test", "data steward", null, 1, patients);
            return true;
        });
    }

    public async ValueTask DisposeAsync()
    {
        await site.DisposeAsync();
        trainer.Dispose();
    }
}
