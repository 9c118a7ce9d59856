import '@mantine/core/styles.css';
import './app/console.css';
import '@fontsource-variable/inter/wght.css';
// Font subsets are fetched on demand, and only if the system has no Chinese font.
import '@fontsource-variable/noto-sans-sc/wght.css';
import { MantineProvider } from '@mantine/core';
import { QueryClientProvider } from '@tanstack/react-query';
import { RouterProvider } from '@tanstack/react-router';
import { setNonce } from 'get-nonce';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { queryClient } from './api/reporting.ts';
import { router } from './app/router.tsx';
import { cssVariables, theme } from './app/theme.ts';
import { loadLang, onLangChange, preferredLang } from './i18n/lang.ts';

const root = document.getElementById('root');
if (root === null) throw new Error('the page has no place for the console');

/** The CSP nonce for Mantine's inline styles. */
const nonce = document.querySelector<HTMLMetaElement>('meta[name=csp-nonce]')?.content ?? '';
// The scroll lock of dialogs also writes an inline style.
setNonce(nonce);

// Chromium keeps the placeholder glyphs that it drew before a font loaded. Toggling an unused font feature forces a
// repaint.
let drawn = 0;
const drawAgain = (): void => {
  drawn += 1;
  document.body.style.fontFeatureSettings = `"ss20" ${drawn}`;
};
document.fonts.addEventListener('loadingdone', () => {
  drawAgain();
  // Some text still uses the fallback font at this point.
  setTimeout(drawAgain, 500);
});

const app = (
  <StrictMode>
    <MantineProvider
      theme={theme}
      cssVariablesResolver={cssVariables}
      defaultColorScheme="auto"
      getStyleNonce={() => nonce}
    >
      <QueryClientProvider client={queryClient}>
        <RouterProvider router={router} />
      </QueryClientProvider>
    </MantineProvider>
  </StrictMode>
);

// Not a top-level await, which would split the entry into many chunks that compress worse.
void loadLang(preferredLang()).then(() => {
  // Responses contain translated errors and findings.
  onLangChange(() => void queryClient.invalidateQueries());

  createRoot(root).render(app);
});
