import { fetched } from '../../../../shared/ui/fetched.ts';
import { preloadable } from '../../../../shared/ui/preloadable.tsx';
import { untilLeft } from '../plain-area.tsx';

export const CodeArea = preloadable(async () => {
  const { CodeArea } = await fetched(() => import('./code-area.tsx'));
  await untilLeft();
  return CodeArea;
});
