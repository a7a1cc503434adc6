// Has the service worker keep the page, with the messages of the reader's language.
import { i18n } from '@lingui/core';

// Browsers offer service workers only over HTTPS and on localhost, and throw where storage is blocked.
function workers(): ServiceWorkerContainer | undefined {
  try {
    return import.meta.env.PROD ? navigator.serviceWorker : undefined;
  } catch {
    return undefined;
  }
}

/** Another language is another address, so the browser installs the worker again. */
export function keepPageOffline(): void {
  workers()?.register(`/sw.js?language=${i18n.locale}`).catch(() => undefined);
}

/** The language in which the page is kept, if it is. */
export function offlineLanguage(): string | undefined {
  const worker = workers()?.controller;
  return worker ? (new URL(worker.scriptURL).searchParams.get('language') ?? 'en') : undefined;
}
