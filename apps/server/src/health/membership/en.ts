export const en = {
  stop: (names: string) => `Stop ${names} and disable any automatic restart.`,
  start: (name: string) => `Start ${name}.`,
  startInTurn: (names: string) =>
    `Start ${names}, in this order. Once a majority is running, wait until it is serving requests before you start the next member.`,
  restart: (name: string) => `Restart ${name}.`,
  restartInTurn: (names: string) =>
    `Restart ${names}, in this order. Wait until each member is serving requests again before you restart the next.`,
  wait: (names: string) => `Continue only when this command prints a mode on ${names}.`,
  serves: '"zkServer.sh status" prints a mode.',
  started:
    '"zkServer.sh status" prints a mode. If it does not, run "vivarium doctor" with --server-log, keep any backup, and complete the remaining steps once the member is serving requests.',
  stopClients:
    'Stop every application that writes to ZooKeeper so that the backup includes all writes. Do not restart any server yet.',
  startClients: 'Start the applications again.',
  before:
    'Run "vivarium doctor". If it warns against restarting a member that you are keeping, resolve that first.',
  configure: (names: string, lines: number, removed: string) =>
    `In zoo.cfg on ${names}, ${[
      removed && `remove any line for ${removed}`,
      lines > 0 && `set ${lines === 1 ? 'this line' : 'these lines'}`,
    ]
      .filter(Boolean)
      .join(' and ')}.`,
  exportTree: (name: string) =>
    `Back up the tree from ${name}. Work in a new, empty directory, and add your authentication and TLS options to each command that uses --connect.`,
  exported:
    'The backup is verified. If it is incomplete, take another backup with credentials that can read every znode.',
  unknownLines:
    'Vivarium cannot match the server lines in zoo.cfg to members. Connect to each member using the hostname in its server line, or allow the "conf" command.',
  lastVoter: 'No voter would be left to replicate the tree. Add another member first.',
  gone: (name: string) =>
    `Run this on ${name}. If its machine and disk are lost, skip all steps for that member.`,
  prepare: (id: number) =>
    `Copy the edited zoo.cfg to the new server. Set its clientPort, update any listen address, and create a new dataDir with a myid file containing ${id}.`,
  retire: (name: string) => `Stop ${name} permanently and keep its files.`,
  noMode:
    'The command prints no mode, and the member is not running with its transaction logs deleted. Otherwise, do not stop anything, and run "vivarium doctor" from a machine that can reach that member.',
  compareSaved: (names: string, serving: string) =>
    `Compare the tree backed up from ${names} with the live tree on ${serving}.`,
  compareFiles: (names: string) =>
    `Check whether the files on ${names} contain writes that the ensemble is missing. Run this on that member’s data directories or a copy of them.`,
  isEqual: 'Nothing is missing. If anything is missing, stop here and keep the backup.',
  isExplained:
    'The output lists nothing, or only znodes that your clients have "changed" in the meantime. If it lists anything else, stop here and keep the backup and the files.',
  again: 'Run "vivarium doctor" again.',
  postponed: {
    split:
      'This change must wait until the servers form one ensemble. Do not restart any server to apply the change.',
    missing: (names: string) =>
      `This change must wait until all members are serving requests. Recover ${names} first, and do not stop any other member. If no finding explains the cause, add the server logs:`,
    unsafe: (names: string) =>
      `This change must wait until the data on ${names} is safe. Do not restart any member to apply the change.`,
    unseen:
      'Vivarium cannot see all members, so it cannot tell whether one is safe to stop. Run Vivarium from a machine that can reach every member:',
  },
};
