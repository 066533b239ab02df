using Microsoft.Extensions.Logging;

namespace Lamella.Coordinator;

/// <summary>
/// Contains the log messages of a coordinator, numbered from 2000. Text that others wrote is a <see cref="LogText"/>, which bounds it.
/// </summary>
internal static partial class CoordinatorLog
{
    [LoggerMessage(2000, LogLevel.Information, "Federation {Federation} is running. It listens on {Listen}; sites connect to {Address}.")]
    public static partial void Started(this ILogger log, string federation, string listen, string address);

    [LoggerMessage(2001, LogLevel.Information, "The coordinator is stopping. Sites reconnect when it runs again.")]
    public static partial void Stopping(this ILogger log);

    [LoggerMessage(2002, LogLevel.Information, "Monitoring: {Address}health, {Address}ready, {Address}metrics")]
    public static partial void Monitored(this ILogger log, Uri address);

    [LoggerMessage(2003, LogLevel.Error, "{Code} {Fault} {Remedy}")]
    public static partial void Failed(this ILogger log, string code, LogText fault, LogText remedy);

    [LoggerMessage(2004, LogLevel.Error, "{Code}: this is a bug in Lamella. Please report it. {Description}")]
    public static partial void Bug(this ILogger log, string code, string description);

    [LoggerMessage(2005, LogLevel.Information, "The ledger can be written again ({Code}).")]
    public static partial void StorageRecovered(this ILogger log, string code);

    [LoggerMessage(2010, LogLevel.Information, "{Site} connected.")]
    public static partial void SiteConnected(this ILogger log, SiteId site);

    [LoggerMessage(2011, LogLevel.Warning, "{Site} lost its connection.")]
    public static partial void SiteLost(this ILogger log, SiteId site);

    [LoggerMessage(2012, LogLevel.Warning, "{Site} was refused: {Code} {Reason}")]
    public static partial void SiteRefused(this ILogger log, SiteId site, string code, LogText reason);

    [LoggerMessage(2013, LogLevel.Information, "{Site} was invited (account {Account}).")]
    public static partial void SiteInvited(this ILogger log, SiteId site, LogText account);

    [LoggerMessage(2014, LogLevel.Information, "{Site} enrolled with its join code and waits for admission.")]
    public static partial void SiteJoined(this ILogger log, SiteId site);

    [LoggerMessage(2015, LogLevel.Information, "{Site} was admitted (account {Account}).")]
    public static partial void SiteAdmitted(this ILogger log, SiteId site, LogText account);

    [LoggerMessage(2016, LogLevel.Warning, "{What} The coordinator refuses the previous machine. If this is a mistake, invite it again: "
        + "./lamella coordinator invite FOLDER {Site} --replace")]
    public static partial void SiteReplaced(this ILogger log, SiteId site, string what);

    [LoggerMessage(2017, LogLevel.Warning, "{Site} was revoked (account {Account}): {Reason}")]
    public static partial void SiteRevoked(this ILogger log, SiteId site, LogText account, LogText reason);

    [LoggerMessage(2018, LogLevel.Warning, "{Site} makes no progress, and its runs wait for it: {Reason}")]
    public static partial void SiteSuspected(this ILogger log, SiteId site, LogText reason);

    [LoggerMessage(2019, LogLevel.Information, "{Site} makes progress again.")]
    public static partial void SiteReturned(this ILogger log, SiteId site);

    [LoggerMessage(2020, LogLevel.Warning, "A statement in the name of {Site} was refused: {Code} {Reason}")]
    public static partial void StatementRefused(this ILogger log, SiteId site, string code, LogText reason);

    [LoggerMessage(2030, LogLevel.Information, "Study {Study} was proposed by {Person} (account {Account}).")]
    public static partial void StudyProposed(this ILogger log, LogText study, LogText person, LogText account);

    [LoggerMessage(2031, LogLevel.Information, "Study {Study}: {Site} approved.")]
    public static partial void StudyApproved(this ILogger log, LogText study, SiteId site);

    [LoggerMessage(2032, LogLevel.Warning, "Study {Study}: {Site} rejected: {Reason}")]
    public static partial void StudyRejected(this ILogger log, LogText study, SiteId site, LogText reason);

    [LoggerMessage(2033, LogLevel.Warning, "Study {Study}: {Site} revoked its approval: {Reason}")]
    public static partial void ApprovalRevoked(this ILogger log, LogText study, SiteId site, LogText reason);

    [LoggerMessage(2034, LogLevel.Warning, "Study {Study} was cancelled by {Person} (account {Account}): {Reason}")]
    public static partial void StudyCancelled(this ILogger log, LogText study, LogText person, LogText account, LogText reason);

    [LoggerMessage(2035, LogLevel.Information, "Question {Question} was asked by {Person} (account {Account}).")]
    public static partial void QuestionAsked(this ILogger log, LogText question, LogText person, LogText account);

    [LoggerMessage(2039, LogLevel.Information, "Study {Study}: {Person} asked which tissue matters (account {Account}).")]
    public static partial void TissueAsked(this ILogger log, LogText study, LogText person, LogText account);

    [LoggerMessage(2036, LogLevel.Information, "The encoder {Encoder} was shared by account {Account}.")]
    public static partial void EncoderShared(this ILogger log, LogText encoder, LogText account);

    [LoggerMessage(2040, LogLevel.Information, "Study {Study}: {Run} started.")]
    public static partial void RunOpened(this ILogger log, LogText study, LogText run);

    [LoggerMessage(2041, LogLevel.Warning, "Study {Study}: {Run} waits for {Sites}: {Reason}")]
    public static partial void RunWaiting(this ILogger log, LogText study, LogText run, LogText sites, LogText reason);

    [LoggerMessage(2042, LogLevel.Information, "Study {Study}: {Run} continues.")]
    public static partial void RunContinued(this ILogger log, LogText study, LogText run);

    [LoggerMessage(2043, LogLevel.Information, "Study {Study}: {Run} completed.")]
    public static partial void RunCompleted(this ILogger log, LogText study, LogText run);

    [LoggerMessage(2044, LogLevel.Warning, "Study {Study}: {Run}, round {Round} continues without {Site}: {Reason}")]
    public static partial void SiteExcluded(this ILogger log, LogText study, LogText run, int round, SiteId site, LogText reason);

    [LoggerMessage(2045, LogLevel.Warning, "Study {Study}: {Run}, round {Round} failed at {Site} ({Code}).")]
    public static partial void WorkFailed(this ILogger log, LogText study, LogText run, int round, SiteId site, string code);

    [LoggerMessage(2046, LogLevel.Warning, "Study {Study}: {Run} ended: {Status}. {Reason}")]
    public static partial void RunEnded(this ILogger log, LogText study, LogText run, string status, LogText reason);

    [LoggerMessage(2022, LogLevel.Warning, "The contacts of {Site} were not saved: {Reason}")]
    public static partial void ContactsRefused(this ILogger log, SiteId site, LogText reason);
}
