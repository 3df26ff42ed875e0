/** The figures of one of several trees; null if unknown. */
export interface Side {
  readonly name: string;
  readonly znodes: number | null;
  readonly zxid: string | null;
  readonly clients: number | null;
}

export const en = {
  everyMember: 'every member',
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
  again: 'Run "vivarium doctor" again. Follow no other steps until you have the new findings.',
  stageEnd: (stage: number, stages: number) =>
    `Run "vivarium doctor" again. This ends stage ${stage} of ${stages}.`,
  unchanged:
    'No member has begun or ceased to serve by itself. Then go on with the next stage, and leave stopped the members that you have stopped, even if a finding says to start them. Otherwise keep the backups, and follow the new findings.',
  files: {
    unopened:
      'A member whose files were not opened may have newer data, so use "vivarium repair" only if its disk is lost. Open the folders of all members together, with one argument for each member:',
    saveAny:
      'Run this for every member that still serves, in a new folder, with its address and your options for login and TLS. If a member runs with its logs deleted and does not serve, stop here, and run "vivarium doctor".',
    compareAny: 'If you saved trees, list their writes that are undone, and restore those that you need.',
    outage: 'Files do not show who serves, so run this on every member.',
    noMode:
      'None prints a mode, and none runs with its logs deleted. Otherwise its memory may be the only copy: stop nothing, and run "vivarium doctor" with --server-log.',
    others: (names: string) =>
      `Run this on every member except ${names}. HOST:PORT below is the address of the leader.`,
    noneServes: (names: string) =>
      ` If one of ${names} serves too, stop here, and run "vivarium doctor" with --server-log.`,
    othersServe:
      'Each prints a mode, and one leads. Otherwise stop here, and bring them back first: run "vivarium open" on their folders alone.',
  },
  postponed: {
    split: 'This has to wait until the servers are one ensemble. Restart none of them for it.',
    missing: (names: string) =>
      `This has to wait until all members serve. Bring back ${names} first, and stop no other member. If no finding names the cause, add the logs:`,
    unsafe: (names: string) => `This has to wait: the data of ${names} come first. Restart no member for it.`,
    unseen:
      'Vivarium does not see all members, so it cannot tell whether one may stop. Run it where it reaches them all:',
    noSpare:
      'The other members are no majority, so this one cannot copy their tree. Keep it running, and look at its tree:',
  },
  openAll: (names: string) =>
    `The newest writes may be only on ${names}. Start, stop and delete nothing. Copy the folders of all members to one machine, and open them together, with one argument for each member:`,
  hasLogs: (names: string) =>
    `On ${names}, check that the transaction logs are still there: run this in dataLogDir, or in dataDir if there is none. Skip only a machine that is switched off.`,
  logsListed:
    'It lists a file on each. Otherwise start and stop nothing, because a member without its files can make an old tree win: run "vivarium open" on the folders of all members together.',
  copyFiles: (names: string) =>
    `On ${names}, back up the files, if there are any. COPY is a new folder outside dataDir, on a disk with enough room.`,
  compare: {
    copies: (names: string, serving: string) =>
      `For ${names}, compare COPY with the tree that ${serving} serves. Skip a COPY without snapshots and logs.`,
    restored: (names: string, folder: string) =>
      `For ${names}, list the writes that the restore would undo. RESTORED is the folder "${folder}", or a copy of it. Skip a COPY without snapshots and logs.`,
    undone:
      'Nothing is listed, or only writes that you want to undo or will restore afterwards. Otherwise move nothing, keep the backups, and run "vivarium open" on the folders of all members together.',
    saved: (names: string, serving: string) =>
      `Compare the tree that was saved from ${names} with the one that ${serving} serves.`,
    files: (names: string) =>
      `Check whether the files of ${names} hold writes that the ensemble lacks. Run this with that member's folders, or with a copy of them.`,
    exact:
      'Nothing is missing. Otherwise the backup has the listed writes: go on only when you have restored those that you need, as the command describes.',
    onlySaved:
      'Nothing is listed, or only znodes that your clients have "changed" since; do not restore those. Otherwise restore the writes that you need before you go on. Keep the backup.',
    onlyInFiles:
      'Nothing is listed, or only znodes that your clients have "changed" since; do not restore those. Other writes may be only in these files: restore those that you need before you go on.',
  },
  side: ({ name, znodes, zxid, clients }: Side) =>
    `${name}: znodes ${znodes ?? 'unknown'}, zxid ${zxid ?? 'unknown'}, client connections ${clients ?? 'unknown'}.`,
  restore: (name: string | null) =>
    `${
      name === null
        ? 'More than one side may have data, so you choose the tree that stays. Write a data folder from it, with its folder below "saved" as CHOSEN.'
        : `The tree of ${name} stays. Write a data folder from its backup.`
    } All sessions end, and containers and TTL nodes become persistent znodes. Go on with this list, not with the one that the command prints.`,
  installRestored: (names: string, folder: string) =>
    `Copy the folder "${folder}" to ${names}. Then run this in dataDir, with the path of that copy as RESTORED.`,
  configure: (names: string, lines: number, removed: string) =>
    `In zoo.cfg on ${names}, ${[
      removed && `remove any line for ${removed}`,
      lines > 0 && `set ${lines === 1 ? 'this line' : 'these lines'}`,
    ]
      .filter(Boolean)
      .join(', and ')}.`,
  addLines: (names: string) => `In zoo.cfg on ${names}, add each of these lines whose key is missing.`,
  raiseMaxBuffer: (names: string) => `On ${names}, add this line to conf/java.env.`,
  sameMaxBuffer: (names: string) =>
    `On ${names}, add this line to conf/java.env, with the highest value that any member has as VALUE.`,
  raiseHeap: (names: string) =>
    `On ${names}, add this line to conf/java.env, unless the heap is already larger. The machine or container must have that much memory to spare.`,
  raiseOpenFiles: (names: string, files: number) =>
    `On ${names}, add this line to the systemd unit, and run "systemctl daemon-reload". Without systemd, run "ulimit -n ${files}" before the start.`,
  exportTree: (name: string) =>
    `Save the tree of ${name}. Work in a new, empty folder, and add the options for your login and TLS to each command with --connect.`,
  exported: 'The backup is verified. If it is incomplete, repeat it with a login that may read everything.',
  install: (names: string, release: string) =>
    `On ${names}, install ${release} beside the running release, with the same configuration, and use it for the next start.`,
  aside: (names: string, folder: string | null) =>
    `On ${names}, move the data aside: run this in dataDir${folder === null ? '' : ` (${folder})`}. Keep myid.`,
  asideLogs: (folder: string | null) =>
    folder === null
      ? 'If dataLogDir is another folder, do the same there.'
      : `Do the same in dataLogDir (${folder}).`,
  whyStopped: (names: string) =>
    `Nothing listens on the port of ${names}. See in the log why it stopped. If the process runs, check the address instead, and stop here.`,
  seeDamage: (names: string) => `If you want to see the damage first, open the folders of ${names}.`,
  upgradeNotes: (release: string) => `Read the release notes up to ${release}.`,
  intendedSettings: (name: string) =>
    `Check that the settings of the other members are meant for ${name} too.`,
  higherSettings: (name: string, keys: string) =>
    `${name} has the higher value for ${keys}. Clients may rely on it, so it is not lowered here: find out which value is intended.`,
  leakedFiles:
    'Check on the Sessions page whether one host holds most connections. If so, a higher limit only buys time.',
  growingHeap: 'Check whether the tree or the watches keep growing. If so, a larger heap only buys time.',
  quietTime: 'Choose a quiet time: writes wait during the election. The counter then begins at 0.',
  othersRight: (name: string, sides: readonly string[]) =>
    `${sides.join(' ')} Compare the named znodes, and choose: go on only if the tree of ${name} is the one to give up.`,
  embedded: {
    restart: (name: string) => `Vivarium runs ${name}, and it is stopped. Start it; it keeps its data.`,
    resume: (name: string) => `Vivarium runs ${name}, and it is paused. Resume it.`,
    heal: (links: number) =>
      links === 1 ? 'A link was cut. Heal it.' : `${links} links were cut. Heal them.`,
  },
  membership: {
    unknownLines:
      'Vivarium cannot tell which line of zoo.cfg belongs to which member. Connect to each member by the host name in its line, or allow the command "conf".',
    lastVoter: 'No voter would stay to pass on the tree. Add another member first.',
    gone: (name: string) =>
      `Run this on ${name}. If its machine and its disk are lost, skip all steps on that member.`,
    noMode:
      'It prints no mode, and the member does not run with its logs deleted. Otherwise stop nothing, and run "vivarium doctor" where it reaches that member.',
    prepare: (id: number) =>
      `Copy the edited zoo.cfg to the new server. Set its clientPort, adapt any listen address, and create a new dataDir with ${id} in the file myid.`,
    retire: (name: string) => `Stop ${name} permanently, and keep its files.`,
  },
  lists: {
    intended: (leader: string, name: string) =>
      `Check that the list of the leader ${leader} is the intended one. If ${name} has the newer list of a change under way, stop here.`,
  },
  split: {
    intended: (sides: readonly string[]) =>
      `${sides.join(' ')} Check that these servers are meant to be one ensemble. If they are not, correct the connect string, and stop here.`,
    compare:
      'Compare the server lines of all members. When the sides join, only one tree stays, so copy the folders of a stopped member before you start it. With all members running and "conf" allowed, Vivarium prints the remaining steps if the lists show one way to join.',
    newList: 'Check that the servers reach each other at the hosts and ports of the lines below.',
    myid: (name: string) => `On ${name}, run this in dataDir.`,
  },
  maxBuffer: {
    atLeast: (bytes: number) =>
      `Run this on the other members. Each needs at least ${bytes} before its next start; no output means the default, 1048575.`,
    ofOthers: (name: string) =>
      `The other members serve, so leave them as they are. Run this on ${name} to see their limit; no output means the default, 1048575.`,
  },
  folders: {
    permanent: (name: string, folder: string) =>
      `Check that ${folder} on ${name} has room and is permanent. In a container, it must be a volume.`,
    copy: (name: string, key: string) => `On ${name}, copy the files of ${key}. The old ones stay.`,
    copied: 'It prints no error. Otherwise start the member unchanged, and stop here.',
  },
  purge: {
    unused: (names: string) =>
      `Check that ${names} has no purgeInterval above 0, and that nobody needs the old files. A purge deletes them for good.`,
    intact: (names: string) =>
      `Before 3.6, a purge keeps the newest snapshots even if they are broken. Check the files of ${names}, and stop here if one is damaged.`,
    freeSpace: (name: string, isPurgeSafe: boolean) =>
      `On ${name}, enlarge the volume, or delete files outside version-2. Delete no snapshot or transaction log by hand.${
        isPurgeSafe
          ? ''
          : ' Do not run zkCleanup.sh or turn on autopurge now: before 3.6, they can delete the last snapshot that loads.'
      }`,
  },
  trustEmpty: {
    firstLog: (names: string) =>
      `On ${names}, check that the logs begin with the first transaction: run this in dataLogDir, or in dataDir if there is none.`,
    complete:
      'It prints "complete". Otherwise a snapshot may be lost: stop here, and run "vivarium open" on the folders.',
    written: (names: string) => `On ${names}, check in dataDir that a snapshot was written.`,
    listed: 'It lists a file. Until then, keep the setting.',
  },
};
