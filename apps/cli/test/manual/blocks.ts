import { files, text } from '../../../../packages/tooling/test/sources.ts';

export const PAGES = files.filter((file) => /^(README|docs\/[\w/-]+)\.md$/.test(file));

interface Block {
  readonly language: string;
  readonly content: string;
  /** The text between this block and the next one. */
  readonly after: string;
}

function readBlocks(page: string): Block[] {
  const blocks = text(page).matchAll(/^( *)```(\w*)\n([\s\S]*?)^ *```([\s\S]*?)(?=^ *```|(?![\s\S]))/gm);
  return [...blocks].map(([, indent = '', language = '', content = '', after = '']) => ({
    language,
    content: content.replace(new RegExp(`^${indent}`, 'gm'), ''),
    after,
  }));
}

const simplify = (commands: string): string => commands.replace(/\\\n\s*/g, '').replace(/(^|\s+)# .*$/gm, '');

/** Returns the code blocks of a page in one language, with continued lines joined and without comments. */
export function blocksOf(page: string, language: string): string[] {
  return readBlocks(page)
    .filter((block) => block.language === language)
    .map(({ content }) => simplify(content));
}

export interface Example {
  readonly commands: string;
  /** The `text` block that directly follows the commands; null if the page shows no output. */
  readonly output: string | null;
}

/** Returns the code blocks of a page in one language, each with the output that the page shows for it. */
export function examplesOf(page: string, language: string): Example[] {
  return readBlocks(page).flatMap((block, index, all) => {
    if (block.language !== language) return [];
    const next = all[index + 1];
    const isOutput = next?.language === 'text' && block.after.trim() === '';
    return { commands: simplify(block.content), output: isOutput ? next.content : null };
  });
}

/** Returns the simple commands of a block, without here-documents and with quoted text emptied. */
export function commandsIn(block: string): string[] {
  return block
    .replace(/<<-? *'?(\w+)'?(.*)\n[\s\S]*?^\1$/gm, '$2')
    .replace(/'[^'\n]*'|"(?:(?!\$\()[^"\n])*"/g, "''")
    .split(/\n|&&|\|\|?|;|\$\(|`/)
    .map((command) => command.trim().replace(/^(\w+=\S*\s*)+/, ''))
    .filter((command) => command !== '');
}

/** The addresses that examples use for the reader's ensemble and for a second one. */
export const OWN = /\bzk1:2181(,zk2:2181,zk3:2181)?/g;
export const OTHER = /\bother:2181/g;
const PROGRAMS = /^(vivarium|echo|printf|cat|ls|mkdir|cp|mv|rm|tar|grep|head|tail|chmod|diff)( |$)/;

/** Returns why a test must not run this block; null if it reaches only the test's ensembles and folder. */
export function obstacleIn(block: string): string | null {
  const rest = block.replace(OWN, 'OURS').replace(OTHER, 'OURS');
  const host =
    /\S*:\/\/\S*|(?:\b[a-z][\w.-]*|\d+(?:\.\d+){3}|\]):\d{2,5}\b|(?:--connect|-server)[ =](?!OURS(?![\w,.]))\S+/i;
  const [address] = host.exec(rest) ?? [];
  if (address !== undefined) return `names another host: ${address}`;
  if (/\.\.\/|~|\$HOME/.test(rest)) return 'leaves its folder';
  for (const command of commandsIn(rest)) {
    if (!PROGRAMS.test(command)) return `needs another program: ${command}`;
    if (!command.startsWith('vivarium')) {
      if (/[ >]\/(?!(var|etc|srv|mnt|tmp)\/)/.test(command)) return `leaves its folder: ${command}`;
    } else if (/ --(help|version)\b/.test(command)) continue;
    else if (/^vivarium (up|serve|server|open(?!.* --json))\b/.test(command)) return `never ends: ${command}`;
    else if (
      /^vivarium cli(?! -server)| --(s3|proxy|connect-config|client-config|kerberos|keytab)\b/.test(command)
    )
      return `may contact another host: ${command}`;
  }
  return null;
}
