import type { SafeMode } from '@vivarium/contract';

const STRICTNESS: readonly (SafeMode | null)[] = [null, 'open', 'review', 'locked'];

export function strictestMode(modes: readonly (SafeMode | null)[]): SafeMode | null {
  return STRICTNESS[Math.max(0, ...modes.map((mode) => STRICTNESS.indexOf(mode)))] ?? null;
}
