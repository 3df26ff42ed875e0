import { basename } from 'node:path';
import { count } from '@vivarium/base';
import type { RouteQuery, UploadResult } from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { FaultError } from '@vivarium/server';
import type { CommandApi, CommandOptions } from '../../client/command-api.ts';
import { refusalOf } from '../../client/refusal.ts';
import { type ImportSource, pathInDirectory } from './read-source.ts';

export type SourceReading = Pick<
  RouteQuery<'POST /api/transfer/upload'>,
  'format' | 'profile' | 'encoding' | 'header'
>;

export interface UploadedSource extends UploadResult {
  /** The file or directory, as the user typed it. */
  readonly source: string;
  /** Begins each message about it. Empty if it is the only source. */
  readonly label: string;
}

/**
 * Uploads the sources of an import. A profile applies to those that have profiles.
 * @throws StartError, FaultError
 */
export async function uploadSources(
  api: CommandApi,
  sources: readonly ImportSource[],
  reading: SourceReading,
  options: CommandOptions,
): Promise<UploadedSource[]> {
  const { profile: _profile, ...withoutProfile } = reading;
  const uploads: UploadedSource[] = [];
  let lackingProfiles = 0;
  for (const source of sources) {
    const label = sources.length === 1 ? '' : `${source.path}: `;
    const upload = await uploadSource(api, source, reading, options)
      .catch((error: unknown) => {
        const lacksProfiles = error instanceof FaultError && error.fault.details?.kind === 'NO_PROFILES';
        if (lacksProfiles) lackingProfiles += 1;
        if (!lacksProfiles || lackingProfiles === sources.length) throw error;
        return uploadSource(api, source, withoutProfile, options);
      })
      .catch((error: unknown) => {
        if (!(error instanceof FaultError) || label === '') throw error;
        throw new StartError(label + refusalOf(error.fault).message);
      });
    uploads.push({ ...upload, source: source.path, label });
  }
  return uploads;
}

/** @throws StartError if the text can be read in two ways */
async function uploadSource(
  api: CommandApi,
  { path, file, isDirectory }: ImportSource,
  reading: SourceReading,
  { showProgress, signal }: CommandOptions,
): Promise<UploadResult> {
  const query = isDirectory ? ({ packed: 'folder' } as const) : { name: basename(path) };
  showProgress(`Uploading ${count(file.length)} bytes`);
  const upload = await api.upload(file, { ...reading, ...query, keepFolders: 'true' }).finally(() => {
    showProgress(null);
    // Ctrl+C also ends the process that reads the file for a direct import.
    signal.throwIfAborted();
  });
  if (upload.otherFormat !== undefined)
    throw new StartError(
      `${path} can be read in two ways, which give different znodes. Add --format ${upload.format} or --format ${upload.otherFormat}`,
    );
  if (!isDirectory || upload.findings === undefined) return upload;
  const findings = upload.findings.map((each) => ({
    ...each,
    about: each.about && pathInDirectory(path, each.about),
  }));
  return { ...upload, findings };
}
