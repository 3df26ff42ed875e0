import { readdirSync, readFileSync } from 'node:fs';

const SOURCE = new URL('../../apps/web/src/', import.meta.url);
/** An English text that names keys. "Enter" alone is no sign of one, because it is also a verb. */
const HINT = /\b(Ctrl|Esc|Shift|Arrow keys|Space:|[Pp]ress (Enter|[←→↑↓]))/;
/** A key in the markup or a style sheet: of a menu item, a command, a button or a field. */
const MARKED =
  /keys: '([^']+)'|<kbd[^>]*>([^<{]+)<|title="(Ctrl[^"]*)"|aria-keyshortcuts="(.)"|content: "(Ctrl[^"]*)"/;
const KEY =
  /((Ctrl|Shift)[ +])+(Enter|F\d+|[A-Z]\b|[←→])|\b(Enter|Esc|Tab|Space|Insert|Del|F\d+)\b|[←→↑↓]|(?<=press )[+−]|(?<=\()\/(?=\))/g;

const PRESSED: Readonly<Record<string, string>> = {
  Ctrl: 'Control',
  Esc: 'Escape',
  Del: 'Delete',
  '←': 'ArrowLeft',
  '→': 'ArrowRight',
  '↑': 'ArrowUp',
  '↓': 'ArrowDown',
  '−': '-',
};

/** Converts a key as the page writes it, such as `Ctrl+S`, to Playwright's name, `Control+s`. */
export function pressName(key: string): string {
  const parts = key.length === 1 ? [key] : key.split(/[ +]/);
  const isShifted = parts.includes('Shift');
  return parts
    .map((part) => PRESSED[part] ?? (part.length > 1 || isShifted ? part : part.toLowerCase()))
    .join('+');
}

/** Returns each key that a text or a hint in the page's source announces, as `FOLDER: KEY`. */
export function keysInHints(): string[] {
  const files = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /(?<!zh)\.(tsx?|css)$/.test(file),
  );
  return files.flatMap((file) => {
    const folder = file.split('/').slice(0, 2).join('/');
    const lines = readFileSync(new URL(file, SOURCE), 'utf8').split('\n');
    const keys = lines
      .filter((line) => !/^\s*(\/?\*|\/\/)/.test(line))
      .flatMap(/(^|[/-])en\.ts$/.test(file) ? inText : inMarkup);
    // The palette opens everywhere, so any text may mention it.
    return keys.map((key) => `${key === 'Ctrl+K' ? 'app-shell/palette' : folder}: ${pressName(key)}`);
  });
}

function inText(line: string): string[] {
  if (!HINT.test(line)) return [];
  const spelled = line.replace('Arrow keys', '← →').replace(/Shift (← →|selects)/, 'Shift ← Shift →');
  return spelled.match(KEY) ?? [];
}

function inMarkup(line: string): string[] {
  return (MARKED.exec(line) ?? []).slice(1).filter((key) => key !== undefined);
}

/** Returns the keys that a file of browser tests presses. */
export function keysPressedIn(spec: string): string[] {
  const text = readFileSync(new URL(spec, import.meta.url), 'utf8');
  return text.match(/(?<=\.press\(')[^']+/g) ?? [];
}
