/** Printed by `vivarium up --help`. Kept out of `up.ts`, so that printing it does not load the web server. */
export const UP_HELP = `Usage: vivarium up [options]

Starts an ensemble and its page on this machine, until Ctrl C. With --saved, --connect or --kube,
starts only the page.

The page
  --port 8080                  port of the page; without it, 8080 or the next free one
  --open                       opens the page in your browser
  --data DIR                   data folder; without it, .vivarium in the working folder
  --safe-mode open|review|locked
                               the least that the page needs before it writes to any ensemble; for existing
                               servers the default is review
  --protect /a,/b              paths whose writes must be confirmed, in addition to /zookeeper
  --alerts FILE                sends alerts as configured in the "alerts:" section of a YAML file

Backups (docs/guide/backups.md)
  --backup-every 6h            makes a backup at this interval
  --backup-at 02:00            or daily at this time; "02:00 UTC" names a time zone
  --backup-keep 2d,7d,4w       how long to keep all backups, one a day, and one a week
  --backup-to DIR              folder of the backups; without it, one in the data folder
  --backup-s3 FILE             S3-compatible storage instead, as described in a YAML file
  --backup-source tap|admin|walk
                               the only source to use; without it, the first that works
  --backup-encrypt-to KEY      encrypts for this public key of age, or for those in a file; may be repeated
  --backup-no-transactions     keeps the tap's transactions out of --backup-to or --backup-s3

An ensemble on this machine
  --members 3                  voting members, 1 to 9
  --observers 1                members that do not vote
  --client-port 2181           port of the first member for ZooKeeper clients; the others use the next ones.
                               Without it, free ports from 2181 on
  --quorum-port 2888           first port for connections between the members; each uses two.
                               Without it, free ports between 21000 and 31000
  --set KEY=VALUE              a key of zoo.cfg for all members, such as snapCount=10000; once for each key.
                               Ports are those of the first member; the others use the next ones
  --demo small|large           large adds simulated Kafka, ClickHouse, Solr and HBase trees with about
                               40,000 znodes, for example to try the page with them
  --no-demo                    starts without the demo below /demo
  --keep-snapshots 3|all       snapshots that each member keeps, with the logs after them; older ones are
                               deleted every hour

Existing servers
  --saved                      opens only the connections that you made on the page
  --connect HOST:PORT,…/CHROOT
  --connect-config FILE        the same, with TLS and logins from a YAML file (docs/guide/connecting.md)
                               or from a zoo.cfg, server.properties, hbase-site.xml, ClickHouse's XML or solr.in.sh
  --client-config FILE         adds a JAAS file, or the zookeeper.* properties of a client; once for each file
  --ensemble NAME              the ensemble to use if that file has several
  --kerberos                   logs in with the Kerberos ticket of kinit; each of the next four implies it
  --keytab FILE                fetches and renews tickets with this keytab
  --principal NAME             who logs in; without it, the first in the keytab or the owner of the ticket
  --ticket-cache FILE          a ticket cache other than the default one
  --service-principal NAME     principal of the servers; without it, zookeeper/_HOST
  --trust-found-members        sends the login also to the members that Vivarium finds, so that the tree
                               works while the given servers are down
  --kube NAMESPACE/NAME        in place of --connect: the pods of a Service or StatefulSet, through your kubectl;
                               :PORT and /CHROOT may follow. NAME alone uses the context's namespace
  --kube-context NAME          without it, the context that is current at the start
  --ssh USER@HOST              reaches the servers of --connect through this jump host, with your ssh;
                               :PORT may follow
  --proxy socks5://HOST:PORT   connects through a SOCKS5 proxy such as ssh -D, which also resolves the names;
                               with USER@ before HOST, the password is VIVARIUM_PROXY_PASSWORD
  --name NAME                  keeps undo, jobs and protections under this name, whatever the hosts are;
                               without it the ensemble is recognised by its hosts and its tree
  --probe                      asks each server's election port for its vote, every 20 ms during an election:
                               changes no vote, but each server keeps an entry for the probe
  --tap                        observes over the leader's quorum port: sees every transaction, and costs the
                               leader one copy of its tree, at most every 10 minutes
  --no-background-reads        reads the tree only for an open page, so faults of applications raise no alert
  --admin-port 8080            port of the servers' AdminServer, used when a four-letter command is blocked;
                               0 turns this off
  --zookeeper-audit FILE       a server's audit log, which names the addresses of clients for the Activity page;
                               once for each server
  --server-log FILE            a server's log, in which the health rules find further causes; once for each
                               server. HOST:PORT=FILE names the server
`;
