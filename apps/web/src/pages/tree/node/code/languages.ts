import { json } from '@codemirror/lang-json';
import { highlightingFor, indentService, StreamLanguage } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { Decoration, MatchDecorator, ViewPlugin, type ViewUpdate } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import type { Language } from '@vivarium/values';

/** Loads with the editor, because most values with a syntax are JSON. */
export const jsonGrammar: Extension = json();

/** Loads the grammar of another language on first use. */
export async function grammarOf(language: Exclude<Language, 'json'>): Promise<Extension> {
  if (language === 'yaml') return [(await import('@codemirror/lang-yaml')).yaml(), afterYamlComment];
  if (language === 'xml') return (await import('@codemirror/lang-xml')).xml();
  return StreamLanguage.define((await import('@codemirror/legacy-modes/mode/properties')).properties);
}

/** Indents the line after a comment. The grammar ends a block before its last comment, and would go to column 1. */
const afterYamlComment = indentService.of((context, at) => {
  if (context.simulatedBreak !== at) return undefined;
  const { text } = context.lineAt(at, -1);
  const comment = text.search(/(?<!\S)#/);
  if (comment < 0) return undefined;
  const code = text.slice(0, comment).trimEnd();
  // A key of a list item begins after the dashes.
  const column = (/:(\s|$)/.test(code) ? /^\s*(- +)*/ : /^\s*/).exec(text)?.[0].length ?? 0;
  return /:( +[|>][+-]?)?$/.test(code) ? column + context.unit : column;
});

const jsonTokens = new MatchDecorator({
  regexp: /("(?:[^"\\]|\\.)*"?)(?=(:)?)|(-?\d[\d.eE+-]*)|(true|false|null)|[{}[\],:]+/g,
  decoration: ([, string, colon, number, word], { state }) => {
    const other = number ? tags.number : word ? tags.bool : tags.punctuation;
    const tag = colon ? tags.propertyName : string ? tags.string : other;
    return Decoration.mark({ class: highlightingFor(state, [tag]) ?? '' });
  },
});

/** Colours the visible lines of formatted JSON. The grammar would rebuild the tree of a long text at every key. */
export const jsonByLine = ViewPlugin.define(
  (view) => ({
    marks: jsonTokens.createDeco(view),
    update(update: ViewUpdate) {
      this.marks = jsonTokens.updateDeco(update, this.marks);
    },
  }),
  { decorations: ({ marks }) => marks },
);
