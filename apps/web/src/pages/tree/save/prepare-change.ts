import type { EditPlanBody } from '@vivarium/contract';
import {
  brokenBy,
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

export async function prepareChange(path: string, draft: Draft): Promise<PreparedChange> {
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
  return {
    ...unwritable,
    bytes: { before: base.length, after: encoded.length },
    write: {
      path,
      data: base64OfBytes(encoded),
      isNull: savesNull(draft),
      czxid: draft.baseCzxid,
      version: draft.baseVersion,
    },
    problem: await checkSyntax(format, draft.baseText, shown),
  };
}

function shownText(path: string, { text }: Draft, format: Format): string {
  const editor = openEditor.get();
  if (editor?.path === path) return editor.shown;
  return format === 'json' ? (layOutJson(text) ?? text) : text;
}

async function checkSyntax(
  format: Format,
  before: string,
  after: string,
): Promise<Problem | 'unchecked' | null> {
  try {
    return brokenBy(await checkOf(languageOf(format)), before, after);
  } catch {
    // The parser did not load, or the text is nested too deeply. The review says so.
    return 'unchecked';
  }
}
