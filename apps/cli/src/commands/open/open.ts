import { parseArgs } from 'node:util';
import { openFiles } from '@vivarium/server';
import { consumedByNpm } from '../../flags/npm-options.ts';
import { SOURCE_OPTIONS, sourceOf } from '../../flags/source-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { FILE_OPTIONS, fileOptionsOf, printVerdict } from '../../terminal/reading-files.ts';
import { PAGE_OPTIONS, pageOptionsOf, printLine, servePage } from '../../terminal/serve-page.ts';

const OPTIONS = { ...PAGE_OPTIONS, ...FILE_OPTIONS, ...SOURCE_OPTIONS, json: { type: 'boolean' } } as const;

/** Runs `vivarium open`: serves the files of stopped members until SIGTERM or SIGINT, or prints the verdict. */
export async function openCommand(args: readonly string[]): Promise<number> {
  if (args.includes('--json')) return printVerdict(() => parseOpenArguments(args));
  const { opensBrowser, ...options } = parseOpenArguments(args);
  // Until the page is served, a signal ends the process at once; that also removes what was unpacked.
  const dashboard = await openFiles({ ...options, print: printLine });
  return servePage(async () => dashboard, opensBrowser);
}

/** @throws UsageError */
function parseOpenArguments(args: readonly string[]) {
  const consumed = consumedByNpm(Object.keys(OPTIONS), args, process.env);
  if (consumed !== null) throw new UsageError(consumed);
  const { values, positionals } = parsed(args);
  const choosing = Object.keys(SOURCE_OPTIONS).find((name) => name in values);
  if (choosing !== undefined && values.json === true)
    throw new UsageError(
      `--json cannot be combined with --${choosing}; use "vivarium backup --verify" to check backups`,
    );
  return {
    ...(choosing === undefined
      ? fileOptionsOf(values, positionals)
      : { paths: [], chosen: sourceOf(values, positionals) }),
    ...pageOptionsOf(values),
    opensBrowser: values.open === true,
  };
}

function parsed(args: readonly string[]) {
  try {
    return parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}
