import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { styleNonce } from './nonce.ts';

const baseTheme = EditorView.theme({
  '&': { height: '100%', color: 'var(--ink)', backgroundColor: 'var(--well)', fontSize: 'var(--text-label)' },
  '&.cm-focused': { outline: 'none' },
  // The gutter would cover one side of an outline.
  '&.cm-focused::after': {
    content: '""',
    position: 'absolute',
    inset: '0',
    zIndex: '301',
    border: '2px solid var(--accent)',
    borderRadius: 'calc(var(--radius-control) - 1px)',
    pointerEvents: 'none',
  },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '18px', overflow: 'auto' },
  '.cm-content': { padding: '2px 0', caretColor: 'var(--accent)' },
  '.cm-line': { padding: '0 10px' },
  '.cm-gutters': {
    backgroundColor: 'var(--well)',
    color: 'var(--ink-3)',
    border: '0',
    borderRight: '1px solid var(--line)',
  },
  '.cm-activeLine, .cm-activeLineGutter': {
    backgroundColor: 'color-mix(in oklab, var(--ink) 4%, transparent)',
  },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    background: 'color-mix(in oklab, var(--accent) 26%, transparent) !important',
  },
  '.cm-foldGutter .cm-gutterElement': { padding: '0 4px', cursor: 'pointer' },
  '.cm-foldPlaceholder': {
    margin: '0 3px',
    padding: '0 5px',
    backgroundColor: 'var(--pane)',
    border: '1px solid var(--line)',
    color: 'var(--ink-2)',
    fontFamily: 'var(--sans)',
  },
  '.cm-cursor': { borderLeftColor: 'var(--accent)' },
  '.cm-placeholder': { color: 'var(--ink-3)' },
  '.cm-specialChar': { color: 'var(--warn-ink)' },
  '.cm-trailingSpace': {
    background: 'radial-gradient(circle, var(--warn-ink) 1.5px, transparent 2px) 0 50% / 1ch 100%',
  },
  '.cm-matchingBracket': { backgroundColor: 'var(--select) !important', outline: '1px solid var(--edge)' },
  '.cm-panels': {
    backgroundColor: 'var(--pane)',
    color: 'var(--ink)',
    borderColor: 'var(--line) !important',
  },
  '.cm-searchMatch': { backgroundColor: 'var(--select)', outline: '1px solid var(--edge)' },
  '.cm-panel.cm-search': { paddingRight: '30px', fontFamily: 'var(--sans)' },
  '.cm-panel.cm-search :is(label, .cm-textfield, .cm-button)': {
    fontSize: 'var(--text-body)',
    borderRadius: 'var(--radius-control)',
  },
  '.cm-panel.cm-search label': { display: 'inline-flex', alignItems: 'center', verticalAlign: 'middle' },
  '.cm-panel.cm-search [name=close]': { width: '24px', height: '28px', fontSize: 'var(--text-heading)' },
  '.cm-textfield': { backgroundColor: 'var(--well)', border: '1px solid var(--line-strong)' },
  '.cm-button': {
    minHeight: '28px',
    backgroundImage: 'none',
    backgroundColor: 'var(--pane)',
    border: '1px solid var(--line-strong)',
  },
});

const colours = HighlightStyle.define([
  { tag: [tags.propertyName, tags.attributeName, tags.definition(tags.propertyName)], fontWeight: '600' },
  { tag: [tags.tagName, tags.heading], fontWeight: '600', color: 'var(--ink)' },
  { tag: [tags.string, tags.attributeValue, tags.content, tags.quote], color: 'var(--accent)' },
  { tag: tags.number, color: 'var(--observer-ink)' },
  { tag: [tags.bool, tags.null, tags.keyword, tags.atom], color: 'var(--follower-ink)' },
  { tag: [tags.punctuation, tags.bracket, tags.separator, tags.angleBracket], color: 'var(--ink-3)' },
  { tag: [tags.comment, tags.meta], color: 'var(--ink-3)' },
]);

/** Returns the CodeMirror theme. It uses the page's CSS variables, so an open editor follows a change of page theme. */
export function codeTheme(): Extension {
  const nonce = styleNonce();
  return [baseTheme, syntaxHighlighting(colours), ...(nonce === '' ? [] : [EditorView.cspNonce.of(nonce)])];
}
