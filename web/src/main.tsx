import '@/styles/tokens.css';
import '@/styles/base.css';
import { createRoot } from 'react-dom/client';
import { flushSync } from 'react-dom';
import { App, fetchPages } from '@/app/App';
import { createQueryClient, readInitialState } from '@/app/boot';
import { applyStoredTheme } from '@/app/theme';
import { isEmbedded } from '@/lib/embedded';
import { startLanguage } from '@/lib/language';

applyStoredTheme();
const root = document.getElementById('root');
const client = createQueryClient(readInitialState(document));
void startLanguage().then(() => {
  if (!root) return;
  // At once, not when React finds time: nothing is on the screen yet.
  flushSync(() => createRoot(root).render(<App client={client} />));
  if (isEmbedded()) return;
  if (typeof requestIdleCallback === 'undefined') setTimeout(fetchPages, 1_000); // Safari
  else requestIdleCallback(fetchPages, { timeout: 3_000 });
});
