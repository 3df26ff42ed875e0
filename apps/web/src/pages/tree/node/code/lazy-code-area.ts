import { lazy } from 'react';
import { fetched } from '../../../../shared/ui/fetched.ts';
import { untilLeft } from '../plain-area.tsx';

export const CodeArea = lazy(async () => {
  const { CodeArea } = await fetched(() => import('./code-area.tsx'));
  await untilLeft();
  return { default: CodeArea };
});
