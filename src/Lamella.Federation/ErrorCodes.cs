namespace Lamella.Federation;

/// <summary>
/// All error codes; each has a page in docs/errors. 1xxx protocol, 2xxx tables and cohorts, 3xxx bags and encoders, 4xxx models and
/// updates, 5xxx runs and folders, 6xxx engine, 7xxx slides, 8xxx ledger and rounds, 9xxx network.
/// </summary>
internal static class ErrorCodes
{
    /// <summary>A file does not exist.</summary>
    public const string FileMissing = "LML1001";

    /// <summary>The study protocol is invalid.</summary>
    public const string ProtocolInvalid = "LML1002";

    /// <summary>A site's map is invalid.</summary>
    public const string MapInvalid = "LML1003";

    /// <summary>A site's policy is invalid.</summary>
    public const string PolicyInvalid = "LML1004";

    /// <summary>A table is not valid delimited text.</summary>
    public const string TableUnreadable = "LML2001";

    /// <summary>The table lacks a column that the map or the dictionary names.</summary>
    public const string ColumnUnknown = "LML2002";

    /// <summary>A value is neither an allowed code, nor a missing code, nor a number.</summary>
    public const string CodeUnknown = "LML2003";

    /// <summary>One patient is in more than one split.</summary>
    public const string PatientInTwoSplits = "LML2004";

    /// <summary>A site has no patient to train or test on.</summary>
    public const string CohortEmpty = "LML2005";

    /// <summary>Rows of the same patient contradict each other.</summary>
    public const string PatientContradicts = "LML2006";

    /// <summary>A patient has no bag, or a bag has no patient.</summary>
    public const string BagMissing = "LML2007";

    /// <summary>A column may have another unit or meaning than the study's variable.</summary>
    public const string DataDoubtful = "LML2008";

    /// <summary>The ids, the exclusions or the bags would give a false result, or two patients could own a file.</summary>
    public const string InventoryDoubtful = "LML2009";

    /// <summary>An HDF5 bag is corrupt or has an unknown layout.</summary>
    public const string BagCorrupt = "LML3001";

    /// <summary>Feature contracts differ.</summary>
    public const string ContractMismatch = "LML3002";

    /// <summary>A feature is NaN or infinite.</summary>
    public const string FeatureNotFinite = "LML3003";

    /// <summary>A tile image is invalid or has the wrong size.</summary>
    public const string TileUnreadable = "LML3004";

    /// <summary>An encoder file was rejected.</summary>
    public const string EncoderRefused = "LML3005";

    /// <summary>The registry has no such encoder, or several.</summary>
    public const string EncoderUnknown = "LML3006";

    /// <summary>An encoder's features of the reference tile differ from the expected ones.</summary>
    public const string ReferenceDiffers = "LML3007";

    /// <summary>An encoder could not be downloaded.</summary>
    public const string DownloadFailed = "LML3008";

    /// <summary>A safetensors file is malformed.</summary>
    public const string SafetensorsCorrupt = "LML4001";

    /// <summary>Weights do not match the model.</summary>
    public const string ManifestMismatch = "LML4002";

    /// <summary>A model is larger than its limits.</summary>
    public const string ModelTooLarge = "LML4003";

    /// <summary>An update was rejected.</summary>
    public const string UpdateRefused = "LML4004";

    /// <summary>A model's ONNX file predicts other values than the trainer.</summary>
    public const string ExportDiffers = "LML4005";

    /// <summary>The output folder contains other files.</summary>
    public const string OutputNotEmpty = "LML5001";

    /// <summary>The disk is full or not writable.</summary>
    public const string DiskFull = "LML5002";

    /// <summary>A command has an invalid argument.</summary>
    public const string UsageWrong = "LML5003";

    /// <summary>A run ended without its quorum.</summary>
    public const string QuorumMissed = "LML5004";

    /// <summary>A results or predictions file is unreadable.</summary>
    public const string ResultsUnreadable = "LML5005";

    /// <summary>A model's passport was changed or is incomplete.</summary>
    public const string PassportInvalid = "LML5006";

    /// <summary>A file system has no file locks.</summary>
    public const string LocksMissing = "LML5007";

    /// <summary>Making a bundle failed.</summary>
    public const string BundleFailed = "LML5021";

    /// <summary>A newer Lamella wrote a file or database.</summary>
    public const string FormatTooNew = "LML5090";

    /// <summary>The tensor engine does not load.</summary>
    public const string EngineUnavailable = "LML6001";

    /// <summary>Training produced values that are not finite.</summary>
    public const string TrainingDiverged = "LML6002";

    /// <summary>A site's worker process stopped in the middle of its work; the site retries.</summary>
    public const string WorkerDied = "LML6003";

    /// <summary>A site's worker process stopped several times in a row in the same work.</summary>
    public const string WorkerGivenUp = "LML6004";

    /// <summary>This machine cannot confine the worker, and the hospital's policy requires it.</summary>
    public const string ConfinementMissing = "LML6005";

    /// <summary>Other users can read or change a site's job folders.</summary>
    public const string JobsExposed = "LML6006";

    /// <summary>A slide file is invalid or damaged.</summary>
    public const string SlideUnreadable = "LML7001";

    public const string SlideLibraryMissing = "LML7003";

    /// <summary>A slide format is not supported, or needs a newer library.</summary>
    public const string SlideFormatUnsupported = "LML7004";

    /// <summary>A slide or its network share is unreachable.</summary>
    public const string SlideUnreachable = "LML7005";

    /// <summary>The regions drawn on a slide are invalid.</summary>
    public const string RegionsInvalid = "LML7006";

    /// <summary>A slide store, its catalogue or its contract is unusable.</summary>
    public const string StoreUnusable = "LML7007";

    /// <summary>A table of overrides or of slides is invalid.</summary>
    public const string SlideTableInvalid = "LML7008";

    /// <summary>Slides cannot be fetched from an archive.</summary>
    public const string ArchiveFailed = "LML7009";

    /// <summary>A ledger is unreadable, or has events of a newer version.</summary>
    public const string LedgerUnreadable = "LML8001";

    /// <summary>A ledger's chain, signatures or history are invalid.</summary>
    public const string LedgerBroken = "LML8002";

    /// <summary>Two copies of a ledger differ.</summary>
    public const string LedgerForked = "LML8003";

    /// <summary>A site's statement is invalid.</summary>
    public const string StatementInvalid = "LML8004";

    /// <summary>No approval covers the request.</summary>
    public const string NotApproved = "LML8005";

    /// <summary>A blob does not match its hash.</summary>
    public const string BlobCorrupt = "LML8006";

    /// <summary>The coordinator rejected a request that contradicts the current state.</summary>
    public const string RequestRefused = "LML8008";

    /// <summary>The ledger's database is unavailable; the program retries.</summary>
    public const string StorageUnavailable = "LML8009";

    /// <summary>A site's cohort is missing, or differs from the approved one.</summary>
    public const string CohortChanged = "LML8010";

    /// <summary>A site's policy forbids it.</summary>
    public const string PolicyRefused = "LML8011";

    /// <summary>A study's data cannot be purged, because the study is not over at the site.</summary>
    public const string StudyNotEnded = "LML8012";

    /// <summary>Exact sums of these patients have been released before.</summary>
    public const string SumsReleased = "LML8013";

    /// <summary>The masks of a round do not cancel, or the coordinator's step does not follow from the sum.</summary>
    public const string SumInvalid = "LML8014";

    /// <summary>A site cannot continue an attempt of a masked study, so a new one begins.</summary>
    public const string AttemptEnded = "LML8015";

    /// <summary>A patient's privacy budget does not cover a study.</summary>
    public const string BudgetSpent = "LML8016";

    /// <summary>The study changed after the review.</summary>
    public const string ReviewOutdated = "LML8021";

    /// <summary>A key, certificate or certificate request is unusable.</summary>
    public const string IdentityUnusable = "LML9001";

    /// <summary>A join code is invalid or expired.</summary>
    public const string JoinRefused = "LML9002";

    /// <summary>The coordinator rejects this certificate.</summary>
    public const string CallerRefused = "LML9003";

    /// <summary>The site and the coordinator have different releases.</summary>
    public const string VersionRefused = "LML9004";

    /// <summary>The server is not the coordinator: often a proxy that inspects TLS.</summary>
    public const string TlsIntercepted = "LML9005";

    /// <summary>The coordinator is unreachable.</summary>
    public const string Unreachable = "LML9006";

    /// <summary>The program has a bug.</summary>
    public const string ProgramFault = "LML9007";

    /// <summary>A certificate authority made elsewhere is unsuitable.</summary>
    public const string AuthorityRefused = "LML9021";

    /// <summary>A site has joined and awaits admission.</summary>
    public const string NotAdmitted = "LML9031";

    /// <summary>Other users of the machine can read a key.</summary>
    public const string KeyExposed = "LML9022";

    /// <summary>The hospital's proxy refuses the connection.</summary>
    public const string ProxyRefused = "LML9008";

    /// <summary>The server does not support HTTP/2.</summary>
    public const string Http2Missing = "LML9009";

    /// <summary>No coordinator or site runs in the folder.</summary>
    public const string NotRunning = "LML9010";

    /// <summary>The site's egress gate blocked a message.</summary>
    public const string EgressRefused = "LML9011";

    /// <summary>A site's egress log is damaged, or contradicts the ledger.</summary>
    public const string EgressMismatch = "LML9012";

    /// <summary>A message does not follow the protocol.</summary>
    public const string MessageUnreadable = "LML9013";

    /// <summary>Another machine has joined under this site's name.</summary>
    public const string SiteReplaced = "LML9041";

    /// <summary>This machine's clock differs from the coordinator's.</summary>
    public const string ClockWrong = "LML9042";

    /// <summary>Another process runs this site.</summary>
    public const string AlreadyRunning = "LML9043";

    /// <summary>Two machines connect as the same site.</summary>
    public const string SiteDuplicated = "LML9044";

    /// <summary>A site's folder lacks records of what the hospital did earlier.</summary>
    public const string RecordsMissing = "LML9045";

    /// <summary>A console did not accept a password, code, link or token.</summary>
    public const string SignInRefused = "LML9051";

    /// <summary>The signed-in person has no role that allows the request.</summary>
    public const string RoleMissing = "LML9052";

    /// <summary>A request to a console is too large, too frequent, or did not come from its own page.</summary>
    public const string WebRequestRefused = "LML9053";

    /// <summary>The mail server has not taken a test message.</summary>
    public const string MailFailed = "LML9054";

    /// <summary>A connected site accepts no further entries of the ledger.</summary>
    public const string SiteStopped = "LML9091";
}
