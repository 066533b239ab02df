using Microsoft.Extensions.Logging;

namespace Lamella.Site;

/// <summary>Contains the log messages of a site, numbered from 1000. None of them can contain data of a patient.</summary>
internal static partial class SiteLog
{
    [LoggerMessage(1000, LogLevel.Information, "{Site} started and connects to {Coordinator}. {Worker}")]
    public static partial void Started(this ILogger log, SiteId site, string coordinator, string worker);

    [LoggerMessage(1001, LogLevel.Information, "{Site} is stopping. Interrupted work is repeated from what was committed.")]
    public static partial void Stopping(this ILogger log, SiteId site);

    [LoggerMessage(1002, LogLevel.Information, "Connected to the coordinator.")]
    public static partial void Connected(this ILogger log);

    [LoggerMessage(1030, LogLevel.Warning, "{Note}")]
    public static partial void ProxyIgnored(this ILogger log, string note);

    [LoggerMessage(1005, LogLevel.Error, "{Code} {Fault} {Remedy}")]
    public static partial void Failed(this ILogger log, string code, LogText fault, LogText remedy);

    [LoggerMessage(1006, LogLevel.Error, "{Code}: this is a bug in Lamella. Please report it. {Description}")]
    public static partial void Bug(this ILogger log, string code, string description);

    [LoggerMessage(1010, LogLevel.Information, "Study {Study}: {Run}, round {Round} started.")]
    public static partial void RoundStarted(this ILogger log, LogText study, LogText run, int round);

    [LoggerMessage(1011, LogLevel.Information, "Study {Study}: {Run}, round {Round} finished; the update is based on {Patients} patients.")]
    public static partial void RoundFinished(this ILogger log, LogText study, LogText run, int round, long patients);

    [LoggerMessage(1015, LogLevel.Information, "Study {Study}: {Run}, round {Round} finished; it adds to the report's totals.")]
    public static partial void TallyFinished(this ILogger log, LogText study, LogText run, int round);

    [LoggerMessage(1012, LogLevel.Information, "Study {Study}: scoring of {Run} started.")]
    public static partial void ScoringStarted(this ILogger log, LogText study, LogText run);

    [LoggerMessage(1013, LogLevel.Information, "Study {Study}: scoring of {Run} finished.")]
    public static partial void ScoringFinished(this ILogger log, LogText study, LogText run);

    [LoggerMessage(1014, LogLevel.Information, "Study {Study}: work on {Run} was stopped.")]
    public static partial void WorkStopped(this ILogger log, LogText study, LogText run);

    [LoggerMessage(1020, LogLevel.Information, "Study {Study}: {Act} by {Person} (account {Account}).")]
    public static partial void Answered(this ILogger log, LogText study, LogText act, LogText person, LogText account);

    [LoggerMessage(1021, LogLevel.Information, "Study {Study} was checked: {Result}.")]
    public static partial void Checked(this ILogger log, LogText study, LogText result);

    [LoggerMessage(1022, LogLevel.Information, "New work is paused: {IsPaused}.")]
    public static partial void Paused(this ILogger log, bool isPaused);

    [LoggerMessage(1023, LogLevel.Information, "{Line}")]
    public static partial void Purged(this ILogger log, LogText line);

    [LoggerMessage(1024, LogLevel.Information, "Cohort {Cohort} was changed.")]
    public static partial void CohortChanged(this ILogger log, LogText cohort);

    [LoggerMessage(1026, LogLevel.Information, "Study {Study}: counts of decisive tiles were signed (account {Account}).")]
    public static partial void TileCountsSent(this ILogger log, LogText study, LogText account);

    [LoggerMessage(1025, LogLevel.Information, "The site's certificate was renewed; it is valid until {Until}.")]
    public static partial void CertificateRenewed(this ILogger log, string until);

    [LoggerMessage(1027, LogLevel.Information, "Account {Account} applied the models of {Study} to cohort {Cohort}, into {Output}.")]
    public static partial void ModelApplied(this ILogger log, LogText account, LogText study, LogText cohort, LogText output);

    [LoggerMessage(1045, LogLevel.Information, "Account {Account} accepts the encoder {Encoder} ({Hash}) with the licence {Licence}.")]
    public static partial void EncoderAccepted(this ILogger log, LogText account, LogText encoder, string hash, LogText licence);

    [LoggerMessage(1040, LogLevel.Information, "Account {Account} applies a model of study {Study} to new patients, as job {Job}.")]
    public static partial void PredictionStarted(this ILogger log, LogText account, LogText study, string job);

    [LoggerMessage(1028, LogLevel.Information, "Roll call: the keys of {Count} members were confirmed by {Person} (account {Account}).")]
    public static partial void KeysConfirmed(this ILogger log, int count, LogText person, LogText account);
}
