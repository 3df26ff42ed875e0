import { dirname, resolve } from 'node:path';
import { isMap, isSeq, type Node } from 'yaml';
import type { DeclaredEnsemble, DeclaredLogin, DeclaredTls } from './declared-ensemble.ts';
import { SKIPPED_SECTIONS } from './team-sections.ts';
import { YamlFields, YamlFile } from './yaml-fields.ts';

/** Parses a connect string. @throws TypeError that says what is wrong with it */
export type ParseConnect = (text: string) => { readonly chroot: string };

const NAME = /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/;

/**
 * Reads one ensemble from YAML text. The text is either a single entry of `ensembles:` or a whole vivarium.yaml. If it
 * declares several ensembles, `wanted` names the one to read.
 *
 * @throws ConfigError with line, column and how to fix it
 */
export function readEnsemble(
  path: string,
  text: string,
  wanted: string | null,
  parseConnect: ParseConnect,
): DeclaredEnsemble {
  const file = new YamlFile(path, text);
  const entries = entriesIn(file).map((node, at, all) =>
    ensembleIn(file, node, all.length === 1 ? '' : `ensembles[${at}]`, dirname(path), parseConnect),
  );
  const [first] = entries;
  if (first === undefined)
    throw file.wrong(file.root, '', 'no ensemble is defined here: write name: and connect:');
  const names = entries.map(({ name }) => name);
  const double = names.find((name, at) => names.indexOf(name) !== at);
  if (double !== undefined) throw file.wrong(file.root, 'ensembles', `the name ${double} is used twice`);
  if (wanted === null && entries.length > 1)
    throw file.wrong(file.root, 'ensembles', `choose one of ${names.join(', ')}`);
  const found = wanted === null ? first : entries.find(({ name }) => name === wanted);
  if (found === undefined)
    throw file.wrong(file.root, '', `there is no ensemble ${wanted}, but ${names.join(', ')}`);
  return found;
}

/** Reads an entry of `ensembles:`. Relative paths are resolved against `folder`. @throws ConfigError */
export function ensembleIn(
  file: YamlFile,
  node: Node,
  place: string,
  folder: string,
  parseConnect: ParseConnect,
): DeclaredEnsemble {
  return new EntryReader(file, folder, parseConnect).read(node, place);
}

function entriesIn(file: YamlFile): Node[] {
  const { root } = file;
  if (isSeq(root)) return root.items as Node[];
  if (!isMap(root) || !root.has('ensembles')) return root === null ? [] : [root];
  const whole = new YamlFields(file, root, '');
  for (const part of SKIPPED_SECTIONS) whole.node(part);
  const entries = whole.list('ensembles', (node) => node);
  whole.end();
  return entries;
}

class EntryReader {
  private readonly file: YamlFile;
  private readonly folder: string;
  private readonly parseConnect: ParseConnect;

  constructor(file: YamlFile, folder: string, parseConnect: ParseConnect) {
    this.file = file;
    this.folder = folder;
    this.parseConnect = parseConnect;
  }

  read(node: Node, place: string): DeclaredEnsemble {
    const entry = new YamlFields(this.file, node, place);
    const name = entry.required('name', 'a short one that never changes, as in name: prod');
    if (!NAME.test(name))
      throw entry.wrong('name', `"${name}" is used in URLs: write letters, digits, dots and hyphens`);
    const found: DeclaredEnsemble = {
      name,
      title: entry.text('title'),
      tag: entry.text('tag'),
      connect: this.connect(entry),
      auth: entry.list('auth', (each, at) => this.login(each, at)),
      tls: this.tls(entry),
      watch: watchIn(entry, this.folder),
      writes: writesIn(entry),
      mask: entry.paths('mask'),
    };
    if (found.auth.filter(({ scheme }) => scheme === 'sasl').length > 1)
      throw entry.wrong('auth', 'a session has one login of scheme sasl');
    entry.end();
    return found;
  }

  private connect(entry: YamlFields): string {
    const servers = entry.required('connect', 'host:port of its servers, with commas between them');
    const chroot = entry.text('chroot');
    const parsed = this.parsed(entry, 'connect', servers);
    if (chroot === null || chroot === '/') return servers;
    if (!chroot.startsWith('/')) throw entry.wrong('chroot', `${chroot} does not begin with /`);
    if (parsed.chroot !== '')
      throw entry.wrong('chroot', `connect names ${parsed.chroot} already: write one of them`);
    const whole = servers.trim().replace(/\/$/, '') + chroot;
    this.parsed(entry, 'chroot', whole);
    return whole;
  }

  private parsed(entry: YamlFields, key: string, text: string): { readonly chroot: string } {
    try {
      return this.parseConnect(text);
    } catch (error) {
      throw entry.wrong(key, (error as Error).message);
    }
  }

  private login(node: Node, place: string): DeclaredLogin {
    const entry = new YamlFields(this.file, node, place);
    const scheme = entry.required('scheme', 'digest, or sasl with a username').toLowerCase();
    const secret = entry.secret('secret', this.folder);
    if (secret === null)
      throw entry.wrong(
        'secret',
        `is missing: ${scheme === 'digest' ? 'a file that holds user:password' : 'a file'}, as { file: … }`,
      );
    const username =
      scheme === 'sasl' ? { username: entry.required('username', 'the user of the jaas file') } : {};
    entry.end();
    return { scheme, secret, ...username };
  }

  private tls(entry: YamlFields): DeclaredTls | null {
    const node = entry.node('tls');
    if (node === null) return null;
    if (!isMap(node)) return entry.switch('tls') === true ? NO_FILES : null;
    const tls = new YamlFields(this.file, node, 'tls');
    const found: DeclaredTls = {
      ca: tls.filePath('ca', this.folder),
      caPassword: tls.secret('caPassword', this.folder),
      cert: tls.filePath('cert', this.folder),
      key: tls.filePath('key', this.folder),
      password: tls.secret('password', this.folder),
      serverName: tls.text('serverName'),
      checkName: tls.switch('checkName') ?? true,
    };
    tls.end();
    if (found.key !== null && found.cert === null)
      throw tls.wrong('key', 'cert is missing: the certificate of this key');
    return found;
  }
}

const NO_FILES: DeclaredTls = {
  ca: null,
  caPassword: null,
  cert: null,
  key: null,
  password: null,
  serverName: null,
  checkName: true,
};

function watchIn(entry: YamlFields, folder: string): DeclaredEnsemble['watch'] {
  const watch = entry.fields('watch');
  const found = {
    pollMs: watch?.duration('poll') ?? null,
    probe: watch?.switch('probe') ?? null,
    tap: watch?.switch('tap') ?? null,
    maxReadsPerSecond: watch?.count('maxReadsPerSecond') ?? null,
    zookeeperAudit: (watch?.texts('zookeeperAudit') ?? []).map((file) => resolve(folder, file)),
  };
  watch?.end();
  return found;
}

function writesIn(entry: YamlFields): DeclaredEnsemble['writes'] {
  const writes = entry.fields('writes');
  const found = {
    mode: writes?.choice('mode', ['open', 'review', 'locked']) ?? null,
    protect: writes?.paths('protect') ?? [],
    isReasonRequired: writes?.choice('reason', ['required', 'optional']) === 'required',
    approval: writes?.choice('approval', ['none', 'subtree']) ?? 'none',
  };
  writes?.end();
  return found;
}
