// @vitest-environment happy-dom
import { screen } from '@testing-library/react';
import { FAULT_TEXTS } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { LinkBanner } from '../../src/frame/link-banner.tsx';
import { TreeContext } from '../../src/shared/stores/tree-context.ts';
import type { TreeStore } from '../../src/shared/stores/tree-store.ts';
import { FaultNote } from '../../src/shared/ui/fault-note.tsx';
import { PageBench, report } from '../page-bench.tsx';

it.each(['NO_SESSION', 'SESSION_ENDED'] as const)('%s is one alert, also if a pane has it', async (code) => {
  const fault = { code, ...FAULT_TEXTS[code] };
  await new PageBench().show(
    <TreeContext value={{} as TreeStore}>
      <LinkBanner />
      <FaultNote fault={fault} />
    </TreeContext>,
  );
  expect(screen.getByRole('alert').textContent).toContain(code);
  report({ link: { state: 'refused', fault } });
  expect(screen.getAllByRole('alert')).toHaveLength(1);
  expect(screen.getByRole('status').textContent).toBe('Not available until you sign in again.');
});
