namespace Lamella.Site;

/// <summary>Writes a request to the hospital's firewall and proxy administrators.</summary>
internal static class FirewallTicket
{
    private const int Width = 80, Indent = 12;

    /// <summary>Creates the page as plain text.</summary>
    /// <param name="machine">Name of this machine.</param>
    /// <param name="coordinator">The coordinator, host:port.</param>
    /// <param name="proxy">The proxy, host:port; null for none.</param>
    /// <param name="studies">The site's studies; if there are none, the page contains an example.</param>
    public static string Of(string machine, string coordinator, string? proxy, IReadOnlyList<StudyProtocol> studies)
    {
        var (host, port) = (coordinator[..coordinator.LastIndexOf(':')], coordinator[(coordinator.LastIndexOf(':') + 1)..]);
        using var text = new StringWriter { NewLine = "\n" };
        text.WriteLine("FIREWALL REQUEST: Lamella, training of models across hospitals\n");
        Line("From", $"{machine} (this machine; the program is 'lamella site run FOLDER')");
        Line("To", $"{host}, port {port}");
        Line("Direction", "outbound only; no access from outside is needed. The optional console and viewer need ports within the "
            + "hospital");
        Line("Protocol", "TCP with TLS 1.3 and HTTP/2 (ALPN h2); both sides have certificates. Large files use HTTP/1.1 on the same port, "
            + "or the slower HTTP/2 if that is blocked");
        Line("Through", proxy is null ? "a direct connection, no proxy"
            : $"the proxy {proxy}, by CONNECT {coordinator} (HTTP/1.1; basic authentication is possible)");
        text.WriteLine();
        Line("Not wanted", $"TLS inspection of {coordinator}. Both sides accept only the federation's certificates. A device that presents "
            + "another certificate or blocks HTTP/2 breaks the connection (LML9005, LML9009). Please exclude this address.");
        Line("Idle", "One connection stays open for days, kept alive by an HTTP/2 ping every "
            + $"{CoordinatorProbe.PingInterval.TotalSeconds:0} seconds. Please do not limit the duration of connections, and allow at "
            + "least 60 seconds without traffic. The site reconnects after an interruption.");
        Line("Volume", studies.Count > 0
            ? "Maximum for the current studies of this site, with all attempts that one approval covers:"
            : "This site has no study yet. Example: a model of 1,000,000 numbers, 50 rounds, 3 runs:");
        text.WriteLine("            study                    largest update   out, in all    in, in all");
        if (studies.Count == 0)
            Row("example", 4_000_000, 50L * 3 * 4_000_000, 51L * 3 * 4_000_000);
        foreach (var study in studies)
        {
            var volume = StudyTraffic.Of(study);
            Row(study.Study, volume.MaxUpdateBytes, volume.OverAllAttempts(volume.BytesUp), volume.OverAllAttempts(volume.BytesDown));
        }

        Line("", "In addition: heartbeats of less than 100 bytes every 20 seconds (during training up to one a second), and a few kB of "
            + "ledger entries for each hospital and round. After an interruption, a file may travel again.");
        text.WriteLine();
        Line("What leaves", "Changes of a model's weights, counts and metrics, each of a declared kind and size. No slides, tables or "
            + "patient ids. The hospital's own log records them: lamella site egress show FOLDER.");
        Line("Checked by", "lamella site doctor FOLDER, on this machine, before and after the change.");
        return text.ToString();

        void Line(string name, string words)
        {
            var line = name.PadRight(Indent - 1);
            foreach (var word in words.Split(' '))
            {
                if (line.Length + 1 + word.Length > Width && line.Trim().Length > 0)
                {
                    text.WriteLine(line);
                    line = new string(' ', Indent - 1);
                }

                line += " " + word;
            }

            text.WriteLine(line);
        }

        void Row(string study, long round, long up, long down) =>
            text.WriteLine($"            {(study.Length > 20 ? study[..20] : study),-20} "
                + $"{Readable.Bytes(round),18} {Readable.Bytes(up),13} {Readable.Bytes(down),13}");
    }
}
