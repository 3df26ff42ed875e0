export const en = {
  stop: (names: string) => `Stop ${names}, and any automatic restart.`,
  start: (name: string) => `Start ${name}.`,
  startInTurn: (names: string) =>
    `Start ${names}, in this order. Once a majority runs, wait until it serves before you start the next.`,
  restart: (name: string) => `Restart ${name}.`,
  restartInTurn: (names: string) =>
    `Restart ${names}, in this order. Wait until each serves again before you restart the next.`,
  wait: (names: string) => `Go on only when this command prints a mode on ${names}.`,
  serves: '"zkServer.sh status" prints a mode.',
  started:
    '"zkServer.sh status" prints a mode. If not, run "vivarium doctor" with --server-log, keep any backup, and do the remaining steps once it serves.',
  stopClients:
    'Stop every application that writes, so that the backup has all writes. Restart no server yet.',
  startClients: 'Start the applications again.',
  before: 'Run "vivarium doctor". If it warns against restarting a member that stays, deal with that first.',
  configure: (names: string, lines: number, removed: string) =>
    `In zoo.cfg on ${names}, ${[
      removed && `remove any line for ${removed}`,
      lines > 0 && `set ${lines === 1 ? 'this line' : 'these lines'}`,
    ]
      .filter(Boolean)
      .join(', and ')}.`,
  exportTree: (name: string) =>
    `Save the tree of ${name}. Work in a new, empty folder, and add the options for your login and TLS to each command with --connect.`,
  exported: 'The backup is verified. If it is incomplete, repeat it with a login that may read everything.',
  unknownLines:
    'Vivarium cannot tell which line of zoo.cfg belongs to which member. Connect to each member by the host name in its line, or allow the command "conf".',
  lastVoter: 'No voter would stay to pass on the tree. Add another member first.',
  gone: (name: string) =>
    `Run this on ${name}. If its machine and its disk are lost, skip all steps on that member.`,
  prepare: (id: number) =>
    `Copy the edited zoo.cfg to the new server. Set its clientPort, adapt any listen address, and create a new dataDir with ${id} in the file myid.`,
  retire: (name: string) => `Stop ${name} permanently, and keep its files.`,
  noMode:
    'It prints no mode, and the member does not run with its logs deleted. Otherwise stop nothing, and run "vivarium doctor" where it reaches that member.',
  compareSaved: (names: string, serving: string) =>
    `Compare the tree that was saved from ${names} with the one that ${serving} serves.`,
  compareFiles: (names: string) =>
    `Check whether the files of ${names} hold writes that the ensemble lacks. Run this with that member's folders, or with a copy of them.`,
  isEqual: 'Nothing is missing. Otherwise stop here, and keep the backup.',
  isExplained:
    'Nothing is listed, or only znodes that your clients have "changed" since. Otherwise stop here, and keep the backup and the files.',
  again: 'Run "vivarium doctor" again.',
  postponed: {
    split: 'This has to wait until the servers are one ensemble. Restart none of them for it.',
    missing: (names: string) =>
      `This has to wait until all members serve. Bring back ${names} first, and stop no other member. If no finding names the cause, add the logs:`,
    unsafe: (names: string) => `This has to wait: the data of ${names} come first. Restart no member for it.`,
    unseen:
      'Vivarium does not see all members, so it cannot tell whether one may stop. Run it where it reaches them all:',
  },
};
