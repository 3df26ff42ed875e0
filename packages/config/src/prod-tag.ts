import { editDistance } from './edit-distance.ts';

const NEGATIONS = ['pre', 'non', 'no', 'not'];
/** These are one letter away from `prod`, but have a meaning of their own. */
const OTHER_WORDS = ['pod', 'proc', 'prof', 'prog', 'proj', 'prom', 'prop', 'rod'];
/** Also with a suffix, as in `prodeu`, but not `product` or `producer`. */
const PROD_PREFIX = /^(?:production|prod(?!uc|ig))/;
const CHINESE = /(?<![预預非准準类類])(?:生[产產]|[线線]上|正式)/;

/** Whether a tag locks writes: PROD, or one that resembles it, such as `prd`, `Production-EU` or `生产`. */
export function isProdTag(tag: string | null): boolean {
  if (tag === null) return false;
  const plain = tag.normalize('NFKC');
  const spellings = [plain, plain.replace(/(?<=[a-z])(?=[A-Z])/g, ' ')];
  return CHINESE.test(plain) || spellings.some(hasProdWord);
}

function hasProdWord(text: string): boolean {
  const words = text.toLowerCase().split(/[^a-z]+/);
  return words.some((word, index) => isProdWord(word) && !NEGATIONS.includes(words[index - 1] ?? ''));
}

function isProdWord(word: string): boolean {
  if (OTHER_WORDS.includes(word)) return false;
  return PROD_PREFIX.test(word) || ['prod', 'production'].some((meant) => editDistance(word, meant) <= 1);
}
