import type { InlineConfig } from 'vite';

export function packConfig(folder: string, moved?: Readonly<Record<string, string>>): InlineConfig;
