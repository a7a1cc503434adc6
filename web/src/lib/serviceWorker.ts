// Opens /wallet and /door without a network. It stores the page's files, and no API response.
export {};

declare const BUILD_FILES: string[];
declare const BUILD_ID: string;

interface WorkerEvent {
  request: Request;
  waitUntil(work: Promise<unknown>): void;
  respondWith(response: Promise<Response>): void;
}
declare const self: {
  location: Location;
  clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
  addEventListener(name: string, listener: (event: WorkerEvent) => void): void;
};

const cache_prefix = 'usher-page-';
const cache_name = cache_prefix + BUILD_ID;
const shell = '/wallet';
const network_ms_max = 4_000; // a crowded venue has a signal and no throughput
const language = new URL(self.location.href).searchParams.get('language') ?? 'en';

const isNeeded = (name: string): boolean => !name.startsWith('assets/messages.') || name.startsWith(`assets/messages.${language}.`);

async function install(): Promise<void> {
  const cache = await caches.open(cache_name);
  await cache.addAll(BUILD_FILES.filter(isNeeded).map((name) => `/${name}`));
  const page = await fetch(shell, { credentials: 'omit', headers: { 'Accept-Language': language } });
  const html = await page.clone().text();
  // During an upgrade it may come from another build. The browser installs again later.
  const script = /src="\/(assets\/(?!messages\.)[^"]+)"/.exec(html)?.[1] ?? '';
  if (!BUILD_FILES.includes(script) || !html.includes('"config"')) throw new Error('the page is incomplete or of another build');
  await cache.put(shell, page);
  await self.skipWaiting();
}

async function activate(): Promise<void> {
  for (const name of await caches.keys()) if (name.startsWith(cache_prefix) && name !== cache_name) await caches.delete(name);
  await self.clients.claim();
}

const stored = (path: string): Promise<Response | undefined> => caches.match(path, { cacheName: cache_name, ignoreVary: true });

// Of the initial state, only the settings are still true.
async function storedPage(): Promise<Response> {
  const page = await stored(shell);
  if (!page) return Response.error();
  const html = (await page.text()).replace(/(id="initial-state">)([^<]*)/, (_all, start: string, state: string) => {
    const { config } = JSON.parse(state) as { config: unknown };
    return start + JSON.stringify({ config, serverTime: new Date() }).replaceAll('<', '\\u003c');
  });
  return new Response(html, { headers: page.headers });
}

async function pageOrStored(request: Request): Promise<Response> {
  const late = new Promise<null>((resolve) => setTimeout(resolve, network_ms_max, null));
  const response = await Promise.race([fetch(request).catch(() => null), late]);
  return response && response.status < 500 ? response : storedPage();
}

self.addEventListener('install', (event) => event.waitUntil(install()));
self.addEventListener('activate', (event) => event.waitUntil(activate()));
self.addEventListener('fetch', (event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (request.method !== 'GET' || origin !== self.location.origin) return;
  if (pathname.startsWith('/assets/')) return event.respondWith(stored(pathname).then((file) => file ?? fetch(request)));
  if (request.mode !== 'navigate') return;
  if (/^\/(wallet|door)\/?$/.test(pathname)) return event.respondWith(pageOrStored(request));
  if (/^\/($|orders|my-tickets)/.test(pathname)) event.respondWith(fetch(request).catch(() => Response.redirect(shell)));
});
