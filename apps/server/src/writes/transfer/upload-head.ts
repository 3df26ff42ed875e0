import { isNewer, type JsonObject, parseObject } from '@vivarium/base';
import type { ImportFormat, UploadResult } from '@vivarium/contract';
import Type, { type Static } from 'typebox';
import { matchesSchema } from '../../base/matches-schema.ts';
import { reportProblem } from '../../storage/files/data-file.ts';
import { leftOutRecord } from './left-out.ts';

const VERSION = 1;

/** The ensemble and time of an export. An import asks that ensemble which of its values are masked. */
const exportOrigin = Type.Object({
  root: Type.String(),
  connection: Type.String(),
  atMs: Type.Optional(Type.Number()),
});
export type ExportOrigin = Static<typeof exportOrigin>;

/** Returns the origin that the header of an export states; undefined if it states none. */
export function originIn(header: JsonObject | null): ExportOrigin | undefined {
  if (!matchesSchema(exportOrigin, header)) return undefined;
  const { root, connection, atMs } = header;
  return root.startsWith('/') ? { root, connection, ...(atMs !== undefined && { atMs }) } : undefined;
}

/** First line of a converted upload. Imports read only this format, whatever the format of the original file. */
const uploadHead = Type.Object({
  format: Type.Literal('vivarium-upload'),
  version: Type.Literal(VERSION),
  source: Type.Unsafe<ImportFormat>(Type.String()),
  root: Type.String(),
  origin: Type.Optional(exportOrigin),
  nodes: Type.Integer(),
  whole: Type.Boolean(),
  isPartial: Type.Optional(Type.Boolean()),
  leftOut: Type.Optional(Type.Array(leftOutRecord)),
  guessedRoot: Type.Optional(Type.String()),
  unreadable: Type.Integer(),
  notes: Type.Array(
    Type.Object({
      code: Type.String(),
      line: Type.Integer(),
      about: Type.Union([Type.String(), Type.Null()]),
      times: Type.Integer(),
    }),
  ),
});
export type UploadHead = Static<typeof uploadHead>;

/**
 * Parses the first line of the stored upload at `path`; null if the upload is not converted yet.
 * @throws NEWER_FORMAT, FILE_DAMAGED
 */
export function headOf(path: string, line: string): UploadHead | null {
  const head = parseObject(line);
  if (head !== null && head.format !== 'vivarium-upload') return null;
  if (matchesSchema(uploadHead, head)) return head;
  throw reportProblem(path, isNewer(head?.version, VERSION) ? 'newer' : 'damaged').refusal;
}

/** How a file was read. Only the answer to the upload has these facts; they are not stored. */
export type Reading = Pick<UploadResult, 'otherFormat' | 'encoding' | 'isRelative' | 'profile'>;
