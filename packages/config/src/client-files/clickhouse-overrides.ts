import { readdirSync } from 'node:fs';
import { dirname, join, parse } from 'node:path';
import { ConfigError } from '../config-error.ts';
import { decodedText, isRegularFile } from '../decoded-text.ts';
import type { IncludedFile } from './included-files.ts';
import type { XmlElement } from './xml.ts';

const OVERRIDE_NAME = /^[^.].*\.(?:xml|conf|ya?ml)$/i;
/** Attributes that do not tell one element from another. */
const INSTRUCTIONS = ['replace', 'remove', 'incl', 'from_env', 'from_zk'];

export const isClickHouseRoot = ({ name }: XmlElement): boolean => name === 'clickhouse' || name === 'yandex';

/** Returns the files that ClickHouse merges into `file`, in its order. @throws ConfigError */
export function overrideFilesOf(file: string): IncludedFile[] {
  return [...new Set([`${parse(file).name}.d`, 'conf.d'])]
    .map((name) => join(dirname(file), name))
    .flatMap((folder) =>
      namesIn(folder).flatMap((name) => (OVERRIDE_NAME.test(name) ? join(folder, name) : [])),
    )
    .filter(isRegularFile)
    .sort()
    .map((path) => ({ path, text: decodedText(path, 'latin1') }));
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return [];
    throw new ConfigError(`${folder} cannot be read: ${code}`, { cause });
  }
}

/**
 * Merges elements by the rules of ClickHouse's ConfigProcessor.cpp: each override is paired with the first unpaired
 * element of the same name and attributes, which it removes, replaces or is merged into.
 */
export function withOverrides(
  elements: readonly XmlElement[],
  overrides: readonly XmlElement[],
): XmlElement[] {
  const unpaired = [...overrides];
  const merged = elements.flatMap((element) => {
    const index = unpaired.findIndex((each) => identityOf(each) === identityOf(element));
    const [override] = index < 0 ? [] : unpaired.splice(index, 1);
    if (override === undefined) return element;
    if ('remove' in override.attributes) return [];
    const { replace, ...attributes } = override.attributes;
    if (replace !== undefined) return { ...override, attributes };
    return {
      ...override,
      attributes: { ...element.attributes, ...attributes },
      children: withOverrides(element.children, override.children),
    };
  });
  const added = unpaired.filter(({ attributes }) => !('remove' in attributes));
  return [...merged, ...added.map((each) => ({ ...each, children: withOverrides([], each.children) }))];
}

function identityOf({ name, attributes }: XmlElement): string {
  const own = Object.entries(attributes).filter(([key]) => !INSTRUCTIONS.includes(key));
  return JSON.stringify([name, own.sort()]);
}
