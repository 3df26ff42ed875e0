import { join } from 'node:path';
import type { JsonObject } from '@vivarium/base';
import { isReadOnlyJob, type JobItem, type JobView } from '@vivarium/contract';
import { nullIf, nullIfSystemError } from '@vivarium/platform';
import Type, { type TSchema } from 'typebox';
import { asFaultError, faultOf, StoredFileError } from '../../base/faults.ts';
import { matchesSchema } from '../../base/matches-schema.ts';
import { reportProblem } from '../../storage/files/data-file.ts';
import { JsonFile } from '../../storage/files/json-file.ts';
import { JsonLines } from '../../storage/files/json-lines.ts';
import { endsEarly } from '../../storage/files/whole-lines.ts';
import { withDetails } from '../../storage/upgrade/faults.ts';
import { wholeExport } from './export-file.ts';
import type { Job } from './job.ts';
import { storedItem, storedView } from './job-schemas.ts';
import type { JobSpec } from './job-spec.ts';
import { recounted } from './recount.ts';

/** A job as it is stored on disk, so that it survives a server restart. */
export interface StoredJob {
  view: JobView;
  /** Parameters for starting the job again; null if it cannot be restarted. */
  readonly spec: JobSpec | null;
  /** Whether the counts of an interrupted job have been compared with the audit log. */
  readonly isRecounted?: boolean;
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

/** `spec` is not validated here, because each kind of job validates its own. */
const schema = Type.Object({
  view: storedView,
  spec: Type.Unsafe<JobSpec | null>(Type.Unknown()),
  isRecounted: Type.Optional(Type.Boolean()),
});

function jobFile(dir: string): JsonFile<typeof schema> {
  return new JsonFile(join(dir, 'job.json'), {
    // Version 1 differs only in having no version field.
    version: 2,
    schema,
    migrate: ({ view, spec = null, isRecounted }) => ({
      view: knownPart(storedView, view, DEFAULTS),
      spec: spec && { ...spec, body: (spec as JsonObject).body ?? {} },
      isRecounted,
    }),
    // A newer job is listed, but cannot be resumed or undone. A damaged one still does not fit the schema.
    salvage: ({ view }) => ({
      view: { ...(view as object), fault: faultOf('NEWER_FORMAT'), canResume: false, undo: null },
      spec: null,
    }),
  });
}

function itemsFile(dir: string): JsonLines<typeof storedItem> {
  return new JsonLines(join(dir, 'items.jsonl'), {
    schema: storedItem,
    migrate: (item) => knownPart(storedItem, item, { detail: null, bytes: null, nodes: null }),
  });
}

/** Stores a job, and first its results if it has ended. */
export async function writeStoredJob(dir: string, job: Job): Promise<void> {
  if (job.isOver) await itemsFile(dir).replace(job.items);
  // A request for approval does not survive a restart, so its plan is not stored. Nor does a reader.
  const { plan: _, holdsBack: __, ...view } = job.view;
  await jobFile(dir).write({ view: withoutDetails(view), spec: job.spec });
}

function withoutDetails(view: JobView): JobView {
  return { ...view, fault: withoutExtras(storedView.properties.fault, view.fault) as JobView['fault'] };
}

/**
 * Reads the job stored in `dir`, and checks its files. Returns null if none can be read, or if this release does not
 * know the job's kind.
 */
export async function readStoredJob(dir: string): Promise<StoredJob | null> {
  const stored = await jobFile(dir).read().catch(nullIf(StoredFileError));
  if (stored === null) return null;
  const { view } = stored;
  view.fault &&= withDetails(view.fault);
  const { path } = itemsFile(dir);
  if (view.endedAtMs !== null && view.items > 0 && (await endsEarly(path))) reportProblem(path, 'cut');
  if (view.fileBytes === null) return stored;
  return wholeExport(dir, view, true).then(
    () => stored,
    (error) => ({ ...stored, view: { ...view, fileBytes: null, fault: asFaultError(error).fault } }),
  );
}

/** Corrects the counts of an interrupted job, and stores them, so that later starts need not search the audit log. */
export async function recountStoredJob(
  dir: string,
  stored: StoredJob,
  auditPath: string,
): Promise<StoredJob> {
  const { view, spec, isRecounted } = stored;
  if (view.state !== 'interrupted' || isReadOnlyJob(view.kind) || spec === null || isRecounted) return stored;
  // The audit log and the job's file report their own problems. The next start tries again.
  const counted = await recounted(view, auditPath).catch(nullIfSystemError);
  if (counted === null) return stored;
  const next = { view: counted, spec, isRecounted: true };
  await jobFile(dir)
    .write({ ...next, view: withoutDetails(counted) })
    .catch(nullIf(StoredFileError))
    .catch(nullIfSystemError);
  return next;
}

/** Reads the results of a job, without damaged lines. @throws StoredFileError if they cannot be read */
export function readItems(dir: string): Promise<JobItem[]> {
  return itemsFile(dir).read();
}

/** Copies the fields that the schema declares from `value`. Missing or invalid fields are taken from `defaults`. */
function knownPart(
  { properties }: { readonly properties: Readonly<Record<string, TSchema>> },
  value: unknown,
  defaults: JsonObject,
): unknown {
  return Object.fromEntries(
    Object.entries(properties).map(([name, schema]) => {
      const part = withoutExtras(schema, (value as JsonObject | null)?.[name]);
      return [name, matchesSchema(schema, part) ? part : defaults[name]];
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
