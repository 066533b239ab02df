namespace Lamella.Cli;

/// <summary>Decides whether weights travel: only under a licence that is known to be permissive, or on request.</summary>
/// <param name="Licence">The licence that the researcher states; null for that of the named encoder.</param>
/// <param name="DownloadFrom">Where she wants hospitals to download the weights; null if she does not say.</param>
/// <param name="MustSend">Whether she asks to send them, and so vouches that she may.</param>
internal sealed record SharingTerms(string? Licence = null, string? DownloadFrom = null, bool MustSend = false)
{
    /// <summary>What hospitals read if nobody has named the page.</summary>
    public const string UnknownPage = "the publisher's page";

    /// <summary>Gets where each hospital downloads the weights; null if they travel.</summary>
    /// <exception cref="LamellaException">The request contradicts itself, or the publisher's terms.</exception>
    public string? FindDownload(EncoderWeights weights)
    {
        var recognised = EncoderCatalogue.Recognise(weights.TensorsSha256);
        var named = recognised ?? EncoderCatalogue.Find(weights.Like ?? "");
        if (MustSend)
        {
            RequireSendable(named);
            return null;
        }

        if (DownloadFrom is not null)
            return DownloadFrom;
        if (named is not null && !(named.CanTravel && weights.Files.All(file => file.IsPlain)))
            return named.DownloadPage;

        // A named encoder's licence is known to cover only its published file.
        var licence = Licence is null ? recognised?.Licence : new EncoderLicence(Licence);
        if (licence is { IsPermissive: true })
            return null;
        return named?.DownloadPage ?? UnknownPage;
    }

    private void RequireSendable(NamedEncoder? named)
    {
        if (DownloadFrom is not null)
            throw new LamellaException(ErrorCodes.UsageWrong, "--send-weights contradicts --download-from.", "Leave out one of them.");
        if (named is { CanTravel: false })
            throw new LamellaException(ErrorCodes.EncoderRefused, $"The terms of {named.Name} do not let a coordinator pass it on.",
                $"Leave out --send-weights. Each hospital then downloads it from {named.DownloadPage}");
    }
}
