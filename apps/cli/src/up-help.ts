/** Printed by `vivarium up --help`. Kept out of `up.ts`, so that printing it does not load the web server. */
export const UP_HELP = `Usage: vivarium up [options]

Runs a local ensemble and its dashboard until you press Ctrl+C. With --saved, --connect or --kube,
runs only the dashboard.

Dashboard
  --port 8080                  dashboard port (default: 8080 or the next free port)
  --open                       open the dashboard in your browser
  --data DIR                   data directory (default: .vivarium in the working directory)
  --safe-mode open|review|locked
                               least restrictive safe mode the dashboard may use, for all ensembles
                               (default for existing servers: review)
  --protect /a,/b              paths where writes require confirmation, in addition to /zookeeper
  --alerts FILE                send alerts as configured in the "alerts:" section of a YAML file
                               (default for existing servers: alerts.yaml in the data directory)

Backups (docs/guide/backups.md)
  --backup-every 6h            back up at this interval
  --backup-at 02:00            back up daily at this time; accepts a zone, as in "02:00 UTC"
  --backup-keep 2d,7d,4w       retention periods for all, daily and weekly backups
  --backup-to DIR              backup directory (default: inside the data directory)
  --backup-s3 FILE             use the S3-compatible storage described in a YAML file
  --backup-source tap|admin|walk
                               use only this source (default: the first that works)
  --backup-encrypt-to KEY      encrypt to an age public key or a file of keys; repeatable
  --backup-no-transactions     do not copy the tap's transactions to --backup-to or --backup-s3

Local ensemble
  --members 3                  number of voting members, 1 to 9
  --observers 1                number of nonvoting members
  --client-port 2181           first member's client port; the others use the following ports
                               (default: free ports starting at 2181)
  --quorum-port 2888           first port for connections between members, which use two each
                               (default: free ports between 21000 and 31000)
  --set KEY=VALUE              zoo.cfg setting for all members, such as snapCount=10000; repeatable.
                               A port applies to the first member; the others use the following ports
  --demo small|large           demo size; large adds simulated Kafka, ClickHouse, Solr and HBase trees with
                               about 40,000 znodes
  --no-demo                    start without the demo under /demo
  --keep-snapshots 3|all       number of snapshots each member keeps, along with later logs; older files are
                               deleted hourly

Existing servers
  --saved                      open only the connections saved in the dashboard
  --connect HOST:PORT,…/CHROOT
  --connect-config FILE        read servers, TLS and credentials from a YAML file (docs/guide/connecting.md),
                               zoo.cfg, server.properties, hbase-site.xml, ClickHouse XML file or solr.in.sh
  --client-config FILE         add a JAAS file or a client's zookeeper.* properties; repeatable
  --ensemble NAME              ensemble to use if the file defines several
  --kerberos                   authenticate with the kinit ticket; implied by the next four options
  --keytab FILE                obtain and renew tickets with this keytab
  --principal NAME             client principal (default: the first in the keytab, or the ticket's owner)
  --ticket-cache FILE          use this ticket cache instead of the default
  --service-principal NAME     server principal (default: zookeeper/_HOST)
  --trust-found-members        also send credentials to discovered members, so the tree stays available
                               when the listed servers are down
  --kube NAMESPACE/NAME        connect to a Service's or StatefulSet's pods through kubectl instead of --connect;
                               accepts :PORT and /CHROOT suffixes. NAME alone uses the context's namespace
  --kube-context NAME          kubectl context (default: the current context at startup)
  --ssh USER@HOST              reach the --connect servers through this jump host using your ssh client;
                               accepts a :PORT suffix
  --proxy socks5://HOST:PORT   connect and resolve names through a SOCKS5 proxy, such as ssh -D;
                               with USER@HOST, set the password in VIVARIUM_PROXY_PASSWORD
  --name NAME                  store undo records, jobs and protections under this name, even if the hosts change
                               (default: identify the ensemble by its hosts and tree)
  --probe                      query each server's election port for its vote, every 20 ms during an election;
                               never changes a vote, but each server keeps an entry for the probe
  --tap                        receive every transaction from the leader's quorum port; the leader sends a
                               full copy of its tree at most once every 10 minutes
  --no-background-reads        read the tree only while a page is open, so application problems raise no alerts
  --admin-port 8080            AdminServer port, used when a four-letter command is blocked; 0 disables it
  --zookeeper-audit FILE       server audit log that provides client addresses for the Activity page;
                               repeat for each server
  --server-log FILE            server log for the health rules to search for causes; repeat for each server.
                               Use HOST:PORT=FILE to identify the server
`;
