import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type JobItem, type JobView, jobItem, jobView } from '@vivarium/contract';
import type { TSchema } from 'typebox';
import { faultOf } from '../../base/faults.ts';
import { fits } from '../../base/fits.ts';
import { isNewer } from '../../storage/files/refuse-newer.ts';
import { replaceFile } from '../../storage/files/replace-file.ts';
import type { JobSpec } from './job.ts';

/** Format version of a stored job. Version 1 differs only in having no version field. */
const VERSION = 2;

/** A job as it is stored on disk, so that it survives a server restart. */
export interface StoredJob {
  view: JobView;
  /** Parameters for starting the job again; null if it cannot be restarted. */
  readonly spec: JobSpec | null;
}

/** Defaults for fields that another release did not store, or stored in another form. */
const DEFAULTS: Partial<JobView> = {
  who: 'unknown',
  target: null,
  query: null,
  endedAtMs: null,
  done: 0,
  total: null,
  perSecond: 0,
  leftMs: null,
  counts: [],
  items: 0,
  itemsFound: 0,
  digest: null,
  fault: null,
  fileBytes: null,
  canResume: false,
  undo: null,
};

export function writeStoredJob(dir: string, { view, spec }: StoredJob): Promise<void> {
  return replaceFile(join(dir, 'job.json'), JSON.stringify({ version: VERSION, view, spec }));
}

/** Reads the job stored in `dir`; null if none can be read, or if this release does not know the job's kind. */
export async function readStoredJob(dir: string): Promise<StoredJob | null> {
  try {
    const value = JSON.parse(await readFile(join(dir, 'job.json'), 'utf8'));
    if (isNewer(value, 'version', VERSION)) {
      const facts = { ...value.view, fault: faultOf('NEWER_FORMAT'), canResume: false, undo: null };
      const shown = knownPart(jobView, facts, DEFAULTS);
      return fits(jobView, shown) ? { view: shown, spec: null } : null;
    }
    const view = knownPart(jobView, value.view, DEFAULTS);
    // `spec` is not validated here, because each kind of job validates its own.
    return fits(jobView, view) ? { view, spec: (value.spec ?? null) as JobSpec | null } : null;
  } catch {
    return null;
  }
}

/** Reads the results of a job. Skips a line that a crash left incomplete. */
export async function readItems(dir: string): Promise<JobItem[]> {
  const text = await readFile(join(dir, 'items.jsonl'), 'utf8').catch(() => '');
  return text.split('\n').flatMap((line) => {
    try {
      const item = knownPart(jobItem, JSON.parse(line), { detail: null, bytes: null, nodes: null });
      return fits(jobItem, item) ? [item] : [];
    } catch {
      return [];
    }
  });
}

/** Copies the fields that the schema declares from `value`. Missing or invalid fields are taken from `defaults`. */
function knownPart(
  { properties }: { readonly properties: Readonly<Record<string, TSchema>> },
  value: Readonly<Record<string, unknown>>,
  defaults: Readonly<Record<string, unknown>>,
): unknown {
  return Object.fromEntries(
    Object.entries(properties).map(([name, schema]) => {
      const part = withoutExtras(schema, value[name]);
      return [name, fits(schema, part) ? part : defaults[name]];
    }),
  );
}

/** Removes the fields of `value` that `schema` does not declare. */
function withoutExtras(schema: TSchema, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const { anyOf = [schema] } = schema as { readonly anyOf?: readonly TSchema[] };
  const { properties } = (anyOf.find((each) => 'properties' in each) ?? {}) as {
    readonly properties?: Readonly<Record<string, TSchema>>;
  };
  if (properties === undefined) return value;
  return Object.fromEntries(Object.entries(value).filter(([name]) => Object.hasOwn(properties, name)));
}
