import type { StoreKind, StoreText } from '@vivarium/contract';

/** Converts the texts of the stores to entries of a catalogue, such as `lost.guard` and `fix.guard`. */
export function storeTexts(texts: Readonly<Record<StoreKind, StoreText>>) {
  const entries = Object.entries(texts).flatMap(([store, { lost, fix }]) => [
    [`lost.${store}`, lost],
    [`fix.${store}`, fix],
  ]);
  return Object.fromEntries(entries) as Record<`${keyof StoreText}.${StoreKind}`, string>;
}
