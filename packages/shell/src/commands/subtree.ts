import { type Matcher, matcherOf } from '@vivarium/jute';
import { contentOf, isEncoded } from '@vivarium/values';
import { type Command, type CommandCall, flag, readInt32, valued } from '../command.ts';
import { dataText } from '../data-text.ts';
import { linkTo } from '../line.ts';
import { ShellError } from '../shell-error.ts';
import { Walk } from '../walk.ts';

const OURS = { right: 'view', isOurs: true } as const;
const IGNORE_CASE = flag('i', 'ignore case');
/** Number of characters that `grep` prints on each side of a match in a long line. */
const CONTEXT = 100;

/** Returns the depth from an option, or else from the word after the path; undefined if there is no limit. */
function depthIn(call: CommandCall, letter: string): number | undefined {
  const text = call.has(letter) ? call.value(letter) : call.words[2];
  if (text === undefined) return undefined;
  const depth = readInt32(text, `-${letter}`);
  if (depth < 0) throw new ShellError(`-${letter} argument must be 0 or more`);
  return depth;
}

const tree: Command = {
  ...OURS,
  name: 'tree',
  usage: '[-L depth] [path]',
  syntax: { options: [valued('L', 'depth')] },
  leastWords: 1,
  async run(call) {
    const depthMax = depthIn(call, 'L');
    const walk = new Walk(call, call.words[1], { depthMax });
    const paths: string[] = [];
    /** The indentation of the children, for each depth. */
    const indents = [''];
    await walk.each(({ path, name, depth, isLast, content }) => {
      const hidden = depth === depthMax ? (content?.children.length ?? 0) : 0;
      const more = hidden === 0 ? [] : [` (${hidden} ${hidden === 1 ? 'child' : 'children'})`];
      if (depth === 0) call.world.out(linkTo(path), ...more);
      else {
        call.world.out(`${indents[depth - 1]}${isLast ? '└── ' : '├── '}`, linkTo(path, name), ...more);
        indents[depth] = `${indents[depth - 1]}${isLast ? '    ' : '│   '}`;
      }
      paths.push(path);
    });
    walk.end();
    return { path: walk.root, paths };
  },
};

const du: Command = {
  ...OURS,
  name: 'du',
  usage: '[-s] [-d depth] [path]',
  syntax: { options: [flag('s', 'total only'), valued('d', 'depth')] },
  leastWords: 1,
  async run(call) {
    const depthShown = call.has('s') ? 0 : (depthIn(call, 'd') ?? 1);
    const walk = new Walk(call, call.words[1], { needs: () => 'size' });
    const sizes: { path: string; bytes: number; znodes: number }[] = [];
    /** The sizes of the current znode's ancestors that are shown. */
    const open: typeof sizes = [];
    await walk.each(({ path, depth, content }) => {
      if (depth <= depthShown) {
        open.length = depth;
        open.push({ path, bytes: 0, znodes: 0 });
        sizes.push(open[depth]!);
      }
      for (const size of open) {
        size.bytes += content?.dataLength ?? 0;
        size.znodes += 1;
      }
    });
    sizes.sort((a, b) => b.bytes - a.bytes || b.znodes - a.znodes);
    const columns = (bytes: number | string, znodes: number | string): string =>
      `${String(bytes).padStart(12)} ${String(znodes).padStart(9)}  `;
    call.world.out(`${columns('bytes', 'znodes')}path`);
    for (const { path, bytes, znodes } of sizes) call.world.out(columns(bytes, znodes), linkTo(path));
    walk.end();
    return { path: walk.root, sizes };
  },
};

/** Returns the test for names: a pattern with `-name` or wildcards must match the whole name, other text any part. */
function nameMatcher(call: CommandCall): Matcher {
  const option = ['name', 'iname'].find((each) => call.has(each));
  const query = option === undefined ? (call.words[2] ?? '') : call.value(option);
  const as = option !== undefined || /[*?]/.test(query) ? 'glob' : 'text';
  return matcherOf({ query, as, matchCase: !call.has('i') && !call.has('iname') });
}

const find: Command = {
  ...OURS,
  name: 'find',
  usage: '[-i] [-maxdepth depth] path [text | -name pattern]',
  syntax: {
    options: [
      IGNORE_CASE,
      valued('name', 'pattern'),
      valued('iname', 'pattern'),
      valued('maxdepth', 'depth'),
    ],
  },
  leastWords: 2,
  async run(call) {
    const matches = nameMatcher(call);
    const walk = new Walk(call, call.words[1], {
      depthMax: call.has('maxdepth') ? depthIn(call, 'maxdepth') : undefined,
    });
    const paths: string[] = [];
    await walk.each(({ path, name }) => {
      if (matches(name) === null) return;
      call.world.out(linkTo(path));
      paths.push(path);
    });
    walk.end();
    return { path: walk.root, paths };
  },
};

/** Returns the lines that match. Long ones are cut around the match, and control characters cannot reach a terminal. */
function matchingLines(text: string, matches: Matcher, matchLength: number): string[] {
  if (matches(text) === null) return [];
  return text.split(/\r?\n/).flatMap((line) => {
    const at = matches(line);
    if (at === null) return [];
    const [start, end] = [Math.max(0, at - CONTEXT), at + matchLength + CONTEXT];
    const part = line.slice(start, end).replace(/[^\P{Cc}\t]/gu, '\ufffd');
    return `${start > 0 ? '…' : ''}${part}${end < line.length ? '…' : ''}`;
  });
}

const grep: Command = {
  ...OURS,
  name: 'grep',
  usage: '[-i] [-l] text [path]',
  // The search is always recursive; -r is accepted because people type it.
  syntax: { options: [IGNORE_CASE, flag('l', 'paths only'), flag('r', 'recursive')] },
  leastWords: 2,
  async run(call) {
    const { out, fail, hides } = call.world;
    const [first, second = '/'] = call.words.slice(1) as [string, string?];
    // zk-shell has the path first.
    const [query, root] =
      first.startsWith('/') && !second.startsWith('/') ? [second, first] : [first, second];
    const matches = matcherOf({ query, as: 'text', matchCase: !call.has('i') });
    const walk = new Walk(call, root, { needs: (path) => (hides(path) ? 'size' : 'data') });
    const found: { path: string; lines: string[] }[] = [];
    const linesIn = (data: Uint8Array | null): string[] =>
      data === null ? [] : matchingLines(dataText(data), matches, query.length);
    let masked = 0;
    await walk.each(({ path, content }) => {
      if (content === null || content.dataLength === 0) return;
      if (hides(path)) masked += 1;
      else if (content.data !== null) {
        const decoded = linesIn(isEncoded(content.data) ? contentOf(content.data) : null);
        const lines = decoded.length > 0 ? decoded : linesIn(content.data);
        if (lines.length === 0) return;
        found.push({ path, lines });
        if (call.has('l')) out(linkTo(path));
        else for (const line of lines) out(linkTo(path), `: ${line}`);
      }
    });
    if (masked > 0) fail(`Masked values that were not searched: ${masked}`);
    walk.end();
    return { path: walk.root, matches: found };
  },
};

/** Commands that read a whole subtree, named after their Unix counterparts. */
export const SUBTREE_COMMANDS: readonly Command[] = [tree, du, find, grep];
