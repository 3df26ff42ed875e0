import {
  type LocateOptions,
  locateFiles,
  type MemberData,
  type MemberFiles,
  Repair,
} from '@vivarium/backups';
import type { FilesView, LocalText } from '@vivarium/contract';
import { printable, StartError } from '@vivarium/host';
import { CloseStack } from '@vivarium/platform';
import { type FilesReport, filesReport } from '../report/files-report.ts';
import { FilesCheck } from './files-check.ts';

export interface CheckOptions extends LocateOptions {
  readonly paths: readonly string[];
  /** The servers' `jute.maxbuffer`, if it is not the default. */
  readonly maxBuffer?: number;
  readonly onProgress?: (progress: FilesView['progress']) => void;
  readonly signal?: AbortSignal;
}

export interface RepairOptions extends CheckOptions {
  /** The member to repair, if the paths hold several. */
  readonly member?: string;
  /** Null only prints the plan. */
  readonly to: string | null;
  /** Zxids of oversized transactions to leave out, as hex text. */
  readonly without: readonly string[];
  /** Name of a log, or of a file that a start has set aside, whose transactions behind the damage are kept. */
  readonly salvage?: string;
  readonly write: (text: string) => void;
}

/** Returns the verdict on the files of stopped members, without a page. @throws StartError */
export function checkFiles(options: CheckOptions): Promise<FilesReport> {
  return withCheck(
    options,
    (members) => members,
    async (check) => filesReport(await check.result(), 'en'),
  );
}

/** Prints what a repair changes and loses, and writes the copy. @throws StartError */
export function repairFiles(options: RepairOptions): Promise<void> {
  const { to, without, write } = options;
  const print = (lines: readonly string[]): void =>
    write(lines.map((line) => `${printable(line)}\n`).join(''));
  const choose = (members: readonly MemberFiles[]): MemberFiles[] => {
    const chosen = members.filter(({ name }) => name === (options.member ?? name));
    if (chosen.length === 1) return chosen;
    const names = members.map(({ name }) => name).join(', ');
    throw new StartError(
      `these files belong to ${names}. Choose one with --member; "vivarium open" shows which is newest`,
    );
  };
  return withCheck(options, choose, async (check, [member]) => {
    const early = to === null ? null : check.refusalOf(to);
    if (early !== null) throw new StartError(early.en);
    const run = async (repair: Repair | LocalText, copy: MemberData): Promise<void> => {
      if (!(repair instanceof Repair)) throw new StartError(repair.en);
      const { summary, changes, lostCount, unreadable } = await repair.plan();
      if (lostCount + unreadable.length > 0) {
        print(['Lost:']);
        await repair.listLost(write);
        print(['']);
      }
      print([summary.en, ...changes.map(({ en }) => en), '']);
      if (to === null) return print(['Nothing was written.']);
      const result = await check.write(repair, copy, to);
      if (result.refusal !== null) throw new StartError(result.refusal.en);
      print([`Wrote ${result.to}. To use it:`]);
      for (const [index, { text, command }] of result.steps.entries())
        print([`${index + 1}. ${text.en}`, ...(command === null ? [] : [`     ${command}`])]);
    };
    await check.withRepair(member?.name ?? '', without, run, options.salvage);
  });
}

async function withCheck<T>(
  options: CheckOptions,
  choose: (members: readonly MemberFiles[]) => readonly MemberFiles[],
  use: (check: FilesCheck, members: readonly MemberFiles[]) => Promise<T>,
): Promise<T> {
  return CloseStack.run(async (stack) => {
    const members = choose(stack.use(await locateFiles(options.paths, options)).members);
    options.signal?.throwIfAborted();
    const check = stack.use(new FilesCheck({ ...options, members }));
    options.signal?.addEventListener('abort', () => void check.close());
    return await use(check, members);
  });
}
