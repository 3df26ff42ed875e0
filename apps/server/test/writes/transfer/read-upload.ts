import { randomUUID } from 'node:crypto';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Fault } from '@vivarium/contract';
import { onTestFinished } from 'vitest';
import type { UploadChoice } from '../../../src/writes/transfer/parsed-node.ts';
import { checkedHead } from '../../../src/writes/transfer/stored-upload.ts';
import { type Conversion, convertUpload } from '../../../src/writes/transfer/upload-file.ts';

export const dir = join(tmpdir(), `vivarium-formats-${randomUUID()}`);

/** Creates `dir` for the running test. Test files share this module, so a hook at its top would run for only one. */
export async function makeDir(): Promise<void> {
  if ((await mkdir(dir, { recursive: true })) !== undefined)
    onTestFinished(() => rm(dir, { recursive: true }));
}

interface Read extends Conversion {
  /**
   * One string per node, in the order of creation: `path = data`, or just `path` if the file has no data for the node.
   */
  readonly lines: readonly string[];
  /** One string per skipped node: the error code, the line number and what the error is about. */
  readonly failures: readonly string[];
}

export async function read(content: string | Buffer, choice: UploadChoice = {}): Promise<Read> {
  const [from, to] = [join(dir, 'sent'), join(dir, 'kept')];
  await makeDir();
  await writeFile(from, content);
  const head = await convertUpload(from, to, choice);
  // An import begins with this check.
  await checkedHead(to);
  const kept = (await readFile(to, 'utf8')).trimEnd().split('\n').slice(1);
  const values = kept.map((line) => JSON.parse(line));
  return {
    ...head,
    lines: values
      .filter(({ path }) => path !== undefined)
      .map(({ path, implied, text, base64 = null }) => (implied ? path : `${path} = ${text ?? base64}`)),
    failures: values.flatMap(({ failure }) =>
      failure === undefined ? [] : [`${failure.code} ${failure.line} ${failure.about}`],
    ),
  };
}

export const refusal = (content: string | Buffer, choice: UploadChoice = {}): Promise<Fault> =>
  read(content, choice).then(
    () => Promise.reject(new Error('it was read')),
    (error) => error.fault,
  );
