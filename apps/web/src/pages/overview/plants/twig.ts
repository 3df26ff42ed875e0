import type { PlantNode } from '@vivarium/contract';
import { compareNames, nameOf, parentOf } from '../../../shared/path.ts';
import { recipeName } from '../../../shared/recipes/recipe-name.ts';

const CHARS_MAX = 16;
/** Minimum length of a sibling's name for `shortName` to strip it as a prefix, in characters. */
const SHARED_MIN = 4;

/** A znode and its children, prepared for the drawing of a small tree on the Overview page. */
export interface Twig {
  readonly node: PlantNode;
  readonly text: string;
  /**
   * True if the node is drawn without a label, because the parent's label says enough. This applies to non-ephemeral
   * znodes whose name is only a number, and to their descendants.
   */
  readonly isMute: boolean;
  readonly children: readonly Twig[];
  /** Number of children that are not drawn. */
  readonly folded: number;
}

/**
 * Builds a tree of `Twig`s (znodes prepared for drawing) for each path in `roots`. `most` limits how many leaf children
 * of a znode are drawn.
 */
export function twigsOf(nodes: readonly PlantNode[], roots: readonly string[], most: number): Twig[] {
  const below = new Map<string, PlantNode[]>();
  for (const node of nodes) {
    const siblings = below.get(parentOf(node.path));
    if (siblings === undefined) below.set(parentOf(node.path), [node]);
    else siblings.push(node);
  }
  const grow = (node: PlantNode, siblings: readonly string[], isBelowMute: boolean): Twig => {
    const name = nameOf(node.path);
    const isMute = isBelowMute || (/^\d+$/.test(name) && node.kind !== 'ephemeral');
    const children = [...(below.get(node.path) ?? [])].sort(bySequence);
    const leaves = children.filter(({ path }) => !below.has(path));
    const hidden = new Set(leaves.length > most ? leaves.slice(most - 1) : []);
    const names = children.map(({ path }) => nameOf(path));
    return {
      node,
      text: shortName(name, siblings) + (hidden.size > 0 ? ` +${hidden.size}` : ''),
      isMute,
      children: children.filter((each) => !hidden.has(each)).map((each) => grow(each, names, isMute)),
      folded: hidden.size,
    };
  };
  return roots.flatMap((root) => {
    const node = nodes.find(({ path }) => path === root);
    return node === undefined ? [] : [grow(node, [], false)];
  });
}

/** Orders sequential znodes by their counter, whatever their prefix. Other znodes come first, by name. */
function bySequence(a: PlantNode, b: PlantNode): number {
  return counterOf(a) - counterOf(b) || compareNames(a.path, b.path);
}

/** Returns the ten-digit counter at the end of a znode's name; -1 if there is none. */
function counterOf({ path }: PlantNode): number {
  return Number(/\D(\d{10})$/.exec(path)?.[1] ?? -1);
}

/** Shortens a name that starts with a sibling's name: if `mails` exists, `mails-claims` becomes `…claims`. */
function shortName(name: string, siblings: readonly string[]): string {
  const text = recipeName(name);
  const shared = siblings.find((each) => each.length >= SHARED_MIN && each !== name && name.startsWith(each));
  if (shared !== undefined) return cut(`…${name.slice(shared.length).replace(/^-/, '')}`);
  return cut(text);
}

function cut(text: string): string {
  const chars = [...text];
  if (chars.length <= CHARS_MAX) return text;
  return `${chars.slice(0, CHARS_MAX - 5).join('')}…${chars.slice(-4).join('')}`;
}
