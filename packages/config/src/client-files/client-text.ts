import { ConfigError } from '../config-error.ts';
import { decodedText } from '../decoded-text.ts';
import { type JaasSections, parseJaas } from '../java/jaas-file.ts';
import { systemProperties } from '../java/java-flags.ts';
import { MalformedEscape, parseProperties } from '../java/properties.ts';
import { elementsOfYaml, readClickHouse } from './clickhouse.ts';
import { readClientKeys } from './client-keys.ts';
import { withoutCompose, zooCfgOfImage } from './compose.ts';
import {
  profilesOfProperties,
  propertiesOfBeans,
  propertiesOfYaml,
  requireOneAddress,
  SPRING_YAML,
} from './spring.ts';
import { type ParsedSettings, skip, WHOLE_FILE, type WrittenSetting } from './written-setting.ts';
import { childOf, parseXml, type XmlElement } from './xml.ts';
import { isZooCfg, readZooCfg } from './zoo-cfg.ts';

/** The connection settings in one file, variable or pasted text. */
export interface ClientText extends ParsedSettings {
  readonly jaas?: { readonly place: string; readonly sections: JaasSections };
}

const DOCUMENTS_MAX = 50;
const XML = /^\s*</;
const CLICKHOUSE_YAML = /^(?:(?:clickhouse|yandex):[\s\S]*^ +)?zookeeper:[ \t]*(?:[#{].*)?$/m;
const SPRING_AT_TOP = /^(?:spring|dubbo)[.:]/m;
const ASSIGNMENT =
  /^[ \t]*(?:(?:export|set)[ \t]+"?)?[\w.-]+[ \t]*=|^[ \t]*zookeeper\.(?:connect|ssl\.[\w.]+|client\.secure)[ \t:]/im;
const JAAS_START = /^[ \t]*"?[\w.-]+"?\s*\{/m;
const COMMENT_BLOCK = /^[ \t]*\/\*[\s\S]*?\*\//gm;
const COMMENT_LINE = /^[ \t]*(?:#|!|\/\/|rem\b|@echo\b).*/gim;

/** Whether a file is one that `readClientText` reads, and not Vivarium's own YAML. @throws ConfigError */
export function isClientFile(path: string): boolean {
  const text = tidy(decodedText(path, 'replace')).replace(COMMENT_LINE, '');
  if (XML.test(text) || CLICKHOUSE_YAML.test(text) || hasJaas(text)) return true;
  // A Spring file has keys such as `name` too, but vivarium.yaml has neither of these at its top.
  if (SPRING_AT_TOP.test(text)) return true;
  if (/^[ \t-]*"?(?:name|connect|ensembles|version)"?:(?:\s|$)/m.test(text)) return false;
  return ASSIGNMENT.test(text) || /^[\w.[][^\s{]*:\d+(?:[,/].*)?$/.test(text.trim());
}

/**
 * Reads what a user already has: a connect string, a zoo.cfg, properties of Apache's client or of Kafka, a JAAS file,
 * solr.in.sh, hbase-site.xml, a file of Spring or Dubbo, or ClickHouse's `<zookeeper>` as XML or YAML.
 * Never opens a file.
 *
 * @param source name of the text in messages
 * @param wantsTls whether to choose the TLS port of a zoo.cfg
 * @throws ConfigError
 */
export async function readClientText(given: string, source: string, wantsTls = false): Promise<ClientText> {
  const found = await readAnyFormat(tidy(given), source, wantsTls);
  const isEmpty = found.settings.length + found.skipped.length === 0 && found.jaas === undefined;
  return isEmpty ? { ...found, skipped: [skip({ key: WHOLE_FILE, place: source }, 'empty')] } : found;
}

async function readAnyFormat(text: string, source: string, wantsTls: boolean): Promise<ClientText> {
  requireOneAddress(profilesOfProperties(text).map((part) => addressOf(parseClientText(part, source))));
  const isClickHouse = /^(?:clickhouse|yandex):/m.test(text) && !SPRING_AT_TOP.test(text);
  const isSpring = SPRING_YAML.test(text) && !/^[\w.-]+[ \t]*=/m.test(text) && !isClickHouse;
  // A service of a Compose file may be called `zookeeper`, as ClickHouse's section is.
  const isCompose = /^[ \t]+environment:/m.test(text) && withoutCompose(text) !== text;
  if (XML.test(text) || isCompose || !(isSpring || CLICKHOUSE_YAML.test(text)))
    return parseClientText(text, source, wantsTls);
  const documents = await parseYaml(text, source);
  if (!isSpring)
    return readElements(
      documents.flatMap((each) => elementsOfYaml(each, source)),
      source,
    );
  // Spring's first document holds for every profile, and each further one for its own.
  const [common = [], ...others] = documents.map((each) => propertiesOfYaml(each, source));
  const profiles = [[], ...others].map((own) => readClientKeys(withVariables([...common, ...own])));
  // The common address may use a variable that only the profiles define.
  const completed = readClientKeys(withVariables(common, others.flat()));
  requireOneAddress([completed, ...profiles.slice(1)].map(addressOf));
  return profiles.find(connectOf) ?? profiles.find(addressOf) ?? completed;
}

const connectOf = ({ settings }: ParsedSettings): string | undefined =>
  new Map(settings).get('connect')?.value;
/** A variable counts as an address of its own, because it can name any ensemble. */
const addressOf = (found: ParsedSettings): string | undefined => found.variableAddress ?? connectOf(found);

async function parseYaml(text: string, source: string): Promise<unknown[]> {
  const { parseAllDocuments } = await import('yaml');
  // Maven replaces values such as `@project.name@` before Spring reads the file. They are not valid YAML.
  const quoted = text.replace(/: +@([\w.-]+)@ *$/gm, ': "$${$1}"');
  const documents = [...parseAllDocuments(quoted, { schema: 'failsafe' })];
  if (documents.length > DOCUMENTS_MAX)
    throw new ConfigError(`${source} has more than ${DOCUMENTS_MAX} YAML documents`);
  const [error] = documents.flatMap(({ errors }) => errors);
  if (error !== undefined)
    throw new ConfigError(`${source} line ${error.linePos?.[0].line ?? 1}: invalid YAML`);
  try {
    return documents.map((document) => document.toJS({ maxAliasCount: 0 }));
  } catch (cause) {
    throw new ConfigError(`${source}: aliases are not supported; enter the values directly`, { cause });
  }
}

/** Like `readClientText`, without YAML. @throws ConfigError */
export function parseClientText(given: string, source: string, wantsTls = false): ClientText {
  const text = tidy(given);
  if (XML.test(text)) return readElements(parseXml(text, source), source);
  if (!hasJaas(text)) return readLines(text, source, wantsTls);
  // Pasted text may have lines of another file before and after the JAAS sections. Line numbers are kept.
  const start = text.replace(/\/\*[\s\S]*?\*\//g, blank).search(JAAS_START);
  const last = [...text.matchAll(/\}\s*;/g)].at(-1);
  const end = last === undefined || last.index < start ? text.length : last.index + last[0].length;
  const [before, jaas, after] = [text.slice(0, start), text.slice(start, end), text.slice(end)];
  const rest = before + blank(jaas) + after;
  const sections = parseJaas(blank(before) + jaas, source);
  return { ...readLines(rest, source, wantsTls), jaas: { place: source, sections } };
}

/** Reads the `-Dkey=value` options in a variable such as CLIENT_JVMFLAGS. */
export function parseClientFlags(flags: string, place: string): ClientText {
  return readClientKeys(flagsIn(flags, place), true);
}

/** Unifies line ends, and empties lines that are blank or a Markdown fence. */
const tidy = (text: string): string =>
  text
    .replace(/\ufeff/g, '')
    .replace(/\r\n?/g, '\n')
    .replace(/^[ \t\u00a0]*(?:```[\w-]*[ \t]*)?$/gm, '');
const blank = (text: string): string => text.replace(/[^\n]/g, ' ');
const hasJaas = (text: string): boolean =>
  /LoginModule|\{\s*\}\s*;/.test(text) && JAAS_START.test(text.replace(/\/\*[\s\S]*?\*\//g, blank));

function flagsIn(flags: string, place: string): WrittenSetting[] {
  return [...systemProperties(flags)].map(([key, value]) => ({ key, value: value.trim(), place }));
}

function readLines(whole: string, source: string, wantsTls: boolean): ParsedSettings {
  const text = withoutCompose(whole.replace(COMMENT_BLOCK, blank).replace(COMMENT_LINE, ''));
  const lone = text.trim();
  if (lone === '') return { settings: [], skipped: [] };
  const asConnect = {
    settings: [['connect', { key: 'connect', value: lone, place: source }] as const],
    skipped: [],
  };
  if (!ASSIGNMENT.test(text)) return asConnect;
  const written = propertiesIn(text, source);
  if (isZooCfg(written)) return readZooCfg(written, wantsTls);
  const found = readClientKeys(written);
  const ofImage = addressOf(found) === undefined ? zooCfgOfImage(written) : [];
  if (ofImage.length > 0) return readZooCfg(ofImage, wantsTls);
  // As for `--connect`, a single line with any key may hold the servers.
  return found.settings.length === 0 && /:\d/.test(lone) && !/[\n$]/.test(lone) ? asConnect : found;
}

/** Reads Java properties, and assignments of a shell script, whose names are in upper case. */
function propertiesIn(text: string, source: string): WrittenSetting[] {
  // A backslash in a script is no escape as in Java: keep it, except at the end of a line.
  const plain = text
    .replace(/^[ \t]*set[ \t]+"(\w+=.*)"[ \t]*$/gim, '$1')
    .replace(/^[ \t]*(?:export|set)[ \t]+(?=\w+=)/gim, '')
    .replace(/^[ \t]*[A-Z_]+=.*/gm, (line) => line.replace(/\\(?!$)/g, '\\\\'));
  const known = new Map<string, string>();
  try {
    return parseProperties(plain).flatMap(({ key, value: raw, line }) => {
      const place = `${source} line ${line}`;
      if (!/^[A-Z_]+$/.test(key)) return [{ key, value: raw.trim(), place }];
      const [, , quoted, bare = ''] = /^(?:(["'])(.*)\1\s*(?:#.*)?|(.*?)(?:\s#.*)?)$/s.exec(raw.trim()) ?? [];
      const isLiteral = raw.startsWith("'");
      const value = isLiteral
        ? (quoted ?? bare)
        : substituted((quoted ?? bare).replace(/\$([A-Z_]+)/g, '$${$1}'), known);
      known.set(key, value);
      if (!/(?:^|\s)-D/.test(value)) return [{ key, value: value.trim(), place }];
      return flagsIn(value, place);
    });
  } catch (cause) {
    if (cause instanceof MalformedEscape) throw new ConfigError(`${source} ${cause.message}`, { cause });
    throw cause;
  }
}

const VALUE_MAX = 4_096;

/** Replaces each `${name}` that the same text defines. The result is bounded, since values can refer to each other. */
function substituted(value: string, known: ReadonlyMap<string, string>): string {
  let left = VALUE_MAX;
  return value.replace(/\$\{([^{}]+)\}/g, (all, name: string) => {
    const found = known.get(name) ?? all;
    left -= found.length;
    return left < 0 ? all : found;
  });
}

function readElements(top: readonly XmlElement[], source: string): ParsedSettings {
  const elements = [...top, ...top.flatMap(({ children }) => children)];
  const zookeeper = elements.findLast(({ name }) => name === 'zookeeper');
  if (zookeeper !== undefined) return readClickHouse(zookeeper, elements);
  const registries = propertiesOfBeans(top);
  if (registries.length > 0) return readClientKeys(registries);
  const written = elements
    .filter(({ name }) => name === 'property')
    .map((property) => ({
      key: childOf(property, 'name')?.text.trim() ?? '',
      value: childOf(property, 'value')?.text.trim() ?? '',
      place: property.place,
    }));
  if (written.length === 0)
    throw new ConfigError(
      `${source} contains neither a ClickHouse <zookeeper> element nor an HBase or Hadoop <property>`,
    );
  return readClientKeys(withVariables(written));
}

function withVariables(
  written: readonly WrittenSetting[],
  defaults: readonly WrittenSetting[] = [],
): WrittenSetting[] {
  const known = new Map([...defaults, ...written].map(({ key, value }) => [key, value]));
  return written.map((each) => ({ ...each, value: substituted(each.value, known) }));
}
