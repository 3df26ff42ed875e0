import { join } from 'node:path';
import {
  findPoint,
  type LocateOptions,
  locateFiles,
  type MemberFiles,
  pointLines,
  type RestoreSource,
  temporaryFolder,
  warningLines,
} from '@vivarium/backups';
import { plural } from '@vivarium/base';
import { printable } from '@vivarium/host';
import { CloseStack } from '@vivarium/platform';
import { stagePoint } from '../backups/restore/stage-point.ts';
import { FilesCheck } from '../health/files/files-check.ts';
import { filesDashboard } from '../http/app.ts';
import { OpenedCopy } from '../source/opened-copy.ts';
import type { DashboardOptions } from './dashboard-options.ts';
import { assembleCopy } from './files-services.ts';
import { DashboardServer } from './server.ts';
import { type Dashboard, listen } from './start-dashboard.ts';

/** Trees of other copies stay in memory while they have at most this many znodes or bytes. */
const RETAINED_NODES_MAX = 100_000;
const RETAINED_BYTES_MAX = 64 * 1024 * 1024;

/** Options of `vivarium open`. */
interface OpenOptions
  extends Pick<DashboardOptions, 'port' | 'isPublishedOnLoopback' | 'print'>,
    Pick<LocateOptions, 'unpackedBytesMax'> {
  /** Folders, `DATA,LOGS`, snapshots, archives and backups. */
  readonly paths: readonly string[];
  /** The servers' `jute.maxbuffer`, if it is not the default. */
  readonly maxBuffer?: number;
  /** Opens the tree that a restore would choose, instead of `paths`. */
  readonly chosen?: Omit<RestoreSource, 'signal'>;
}

/**
 * Serves the files of stopped members until `close`, and prints the single-use sign-in URL as the last line. Everything
 * that it stores is in a temporary folder.
 * @throws StartError with a message for the operator
 */
export function openFiles(options: OpenOptions): Promise<Omit<Dashboard, 'member' | 'testAccess'>> {
  const { print = (line) => void process.stdout.write(`${line}\n`) } = options;
  return CloseStack.open(async (stack) => {
    const { server, members } = await openFilesServer({ ...options, print }, stack);
    const taken: number[] = [];
    await listen(server, options, taken);
    for (const member of members) for (const line of describe(member)) print(printable(line));
    if (taken.length > 0) print(`Ports already in use: ${taken.join(', ')}. Use --port to choose a port`);
    const url = server.newUrl();
    print(`Vivarium is at ${url}`);
    return { url, port: server.port, newUrl: (rights) => server.newUrl(rights), close: () => stack.close() };
  });
}

async function openFilesServer(options: OpenOptions, stack: CloseStack) {
  const { chosen, print = () => undefined } = options;
  const paths = chosen === undefined ? options.paths : [await fetchChosen(chosen, print, stack)];
  const onUnpack = (archive: string): void =>
    print(`Extracting ${printable(archive)} to a temporary directory`);
  const { members } = stack.use(await locateFiles(paths, { ...options, onUnpack }));
  const dataDir = stack.use(temporaryFolder()).path;
  const makeRoom = (): void => {
    for (const { tree, last } of copies)
      if (tree !== null && (tree.nodeCount > RETAINED_NODES_MAX || tree.reservedBytes > RETAINED_BYTES_MAX))
        last.forget();
  };
  const copies: OpenedCopy[] = members.map((member) => new OpenedCopy(member, makeRoom));
  const filesCheck = stack.use(new FilesCheck({ ...options, paths, members }));
  const firstCopy = async (): Promise<string> => {
    const newest = filesCheck.view.verdict?.newest ?? null;
    if (newest !== null) return newest;
    // The page does not wait for the verdict, so go by the ends of the logs.
    const zxids = copies.length === 1 ? [0] : await Promise.all(copies.map((copy) => copy.lastZxid()));
    return (members[zxids.indexOf(Math.max(...zxids))] as MemberFiles).name;
  };
  const server = stack.use(await DashboardServer.open({ dataDir, log: print, print, firstCopy }));
  for (const [number, copy] of copies.entries()) {
    const { name } = copy.files;
    const dir = join(dataDir, `copy-${number}`);
    const services = await assembleCopy({ copy, copies, dir }, server.shared, stack);
    stack.use(await server.mount(name, filesDashboard({ ...services, filesCheck })));
  }
  // Added last, so that a running read ends before the requests and jobs that wait for it are closed.
  for (const copy of copies) stack.use(copy);
  return { server, members };
}

/** Returns a temporary folder with the chosen tree. Looking at a tree that lacks writes does no harm. */
async function fetchChosen(
  chosen: NonNullable<OpenOptions['chosen']>,
  print: (line: string) => void,
  stack: CloseStack,
) {
  const point = await findPoint({
    ...chosen,
    acceptsLoss: true,
    acceptsChroot: true,
    signal: new AbortController().signal,
  });
  for (const line of [...pointLines(point, point.state.zxid), ...warningLines(point), ''])
    print(printable(line));
  const { path } = stack.use(temporaryFolder());
  return join(path, await stagePoint(point, path, { name: null, servers: [], chroot: '' }));
}

function describe({ name, kind, snapshots, logs, snapshotFolder, logFolder }: MemberFiles): string[] {
  const counted = (n: number, noun: string): string => (n === 0 ? `no ${noun}s` : plural(n, noun));
  const folders = [...new Set([snapshotFolder.shown, logFolder.shown])].join(' and ');
  const line = `${name}: ${counted(snapshots.length, 'snapshot')} and ${counted(logs.length, 'log')} in ${folders}`;
  const mayLackLogs =
    kind === 'folder' && logs.length === 0 && snapshots.length > 0 && snapshotFolder.path === logFolder.path;
  return mayLackLogs ? [line, '  If this member has a dataLogDir, open both directories: DATA,LOGS'] : [line];
}
