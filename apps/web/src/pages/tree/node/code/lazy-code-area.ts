import { withWords } from '../../../../shared/i18n/language.ts';
import { lazyComponent } from '../../../../shared/ui/loading/lazy-component.tsx';
import { untilLeft } from '../plain-area.tsx';

export const CodeArea = lazyComponent(async () => {
  const { CodeArea, prepareEditor } = await withWords(import('./code-area.tsx'));
  prepareEditor();
  await untilLeft();
  return CodeArea;
});
