namespace Lamella.Cli;

/// <summary><c>encoder gpu</c>: installs what encoders need on an NVIDIA GPU, and tests it.</summary>
internal static class EncoderGpuVerb
{
    public static Command Create()
    {
        var source = new Option<string?>("--from")
        {
            Description = "An environment of conda or Python that has CUDA 13, and perhaps cuDNN 9. Default: micromamba downloads them.",
        };
        var unconfined = ConfinedWorker.CreateOption();
        var command = new Command("gpu", "Install the libraries for encoding on an NVIDIA GPU, without root, and test them.")
        {
            source, unconfined,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var output = parsed.InvocationConfiguration.Output;
            var folder = Path.Combine(LamellaHome.Folder(), CardLibraries.CudaEncoders.Folder);
            output.WriteLine(NvidiaCard.Supported);
            var installer = new CudaInstaller(folder, output);
            if (installer.IsUnrecorded && await WorksAsync())
                installer.RecordPresentFiles();
            var needsCudnn = new EncoderRegistry().List().Any(CudaRuntime.NeedsCudnn);
            await installer.InstallAsync(parsed.GetValue(source), needsCudnn, cancellation);
            output.WriteLine($"The libraries are in {folder}. Encoding a test tile on the GPU");

            var passed = await TryAsync();
            output.WriteLine($"{PrintableText.Of(passed.Gpu)} gives the same features as the processor. Encoders now use it.");

            Task<GpuTrialPassed> TryAsync() => ConfinedWorker.AskAsync(
                new GpuTrialJob { CudaRuntime = folder }, GpuTrialJob.Answer, "tiles", parsed.GetValue(unconfined), cancellation);

            async Task<bool> WorksAsync()
            {
                try
                {
                    await TryAsync();
                    return true;
                }
                catch (LamellaException)
                {
                    return false;
                }
            }
        });
        return command;
    }
}
