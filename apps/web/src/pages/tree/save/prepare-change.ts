import type { EditPlanBody } from '@vivarium/contract';
import {
  brokenBy,
  type Check,
  checkOf,
  encodeText,
  type Format,
  languageOf,
  layOutJson,
  openValue,
  type Problem,
} from '@vivarium/values';
import { base64OfBytes } from '../../../shared/http/bytes.ts';
import type { Draft } from '../../../shared/stores/drafts.ts';
import { baseBytesOf, openEditor, savesNull } from '../node/draft.ts';
import { dataBytesMax } from '../node/value/files.tsx';

export type ValueWrite = EditPlanBody['edits'][number];

/** A draft that has been encoded and checked for its review. */
export interface PreparedChange {
  readonly path: string;
  readonly draft: Draft;
  readonly format: Format;
  /** The text as the editor shows it. The offset of `problem` refers to it. */
  readonly shown: string;
  readonly bytes: { readonly before: number; readonly after: number };
  /** Null if the draft cannot be stored; `problem` then says why. */
  readonly write: ValueWrite | null;
  readonly problem: Problem | 'unchecked' | 'tooLarge' | 'needsEditor' | null;
}

/** Returns a promise only if the syntax check needs a parser that is loaded on demand. */
export function prepareChange(path: string, draft: Draft): PreparedChange | Promise<PreparedChange> {
  const base = baseBytesOf(draft);
  const opened = openValue(base ?? new Uint8Array(), draft.view);
  // A cell edits every value as text. One line is too little to recognize YAML or properties.
  const detected = draft.view === 'text' && base !== null ? openValue(base).view : null;
  const format = detected === 'json' || detected === 'xml' ? detected : opened.format;
  const shown = shownText(path, draft, opened.format);
  const unwritable = {
    path,
    draft,
    format,
    shown,
    write: null,
    bytes: { before: base?.length ?? 0, after: 0 },
  };
  if (base === null) return { ...unwritable, problem: 'needsEditor' };
  const encoded = encodeText(opened, draft.text);
  if ('cause' in encoded) {
    const index = shown === draft.text ? encoded.at : shown.indexOf(encoded.detail);
    return { ...unwritable, problem: { ...encoded, at: index } };
  }
  if (encoded.length > dataBytesMax(path)) return { ...unwritable, problem: 'tooLarge' };
  const writable = {
    ...unwritable,
    bytes: { before: base.length, after: encoded.length },
    write: {
      path,
      data: base64OfBytes(encoded),
      isNull: savesNull(draft),
      czxid: draft.baseCzxid,
      version: draft.baseVersion,
    },
  };
  const checked = (check: Check | null): PreparedChange => ({
    ...writable,
    problem: checkSyntax(check, draft.baseText, shown),
  });
  const check = checkOf(languageOf(format));
  return check instanceof Promise ? check.then(checked, () => checked(null)) : checked(check);
}

function shownText(path: string, { text }: Draft, format: Format): string {
  const editor = openEditor.get();
  if (editor?.path === path) return editor.shown;
  return format === 'json' ? (layOutJson(text) ?? text) : text;
}

/** The review says so if the parser did not load, or the text is nested too deeply. */
function checkSyntax(check: Check | null, before: string, after: string): Problem | 'unchecked' | null {
  try {
    return check === null ? 'unchecked' : brokenBy(check, before, after);
  } catch {
    return 'unchecked';
  }
}
