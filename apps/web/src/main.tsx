import '@fontsource-variable/instrument-sans/wght.css';
import '@fontsource-variable/spline-sans-mono/wght.css';
import '@fontsource/newsreader/latin-400-italic.css';
import './shared/styles/base.css';
import './shared/styles/tokens.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from './frame/app.tsx';
import { languageAtStart, speak } from './shared/i18n/language.ts';
import { watchVersion } from './shared/stores/version.ts';

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no #root');
watchVersion();
// No top-level `await`: the translations import code from this bundle, so each would wait for the other.
void speak(languageAtStart(), false).then(() =>
  createRoot(root).render(
    <StrictMode>
      <App />
    </StrictMode>,
  ),
);
