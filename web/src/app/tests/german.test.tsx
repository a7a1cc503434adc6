// The page in the reader's language.
import { screen } from '@testing-library/react';
import { beforeEach, expect, test, vi } from 'vitest';
import { send } from '@/lib/api';
import { money } from '@/lib/format';
import { startLanguage } from '@/lib/language';
import { readPrice } from '@/lib/price';
import { venueTime } from '@/lib/venueTime';
import { config, FakeServer } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';

const euro = { code: 'eur', decimals: 2 };

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
});

async function browserPrefers(...tags: string[]): Promise<string> {
  vi.spyOn(navigator, 'languages', 'get').mockReturnValue(tags);
  await startLanguage();
  return document.documentElement.lang;
}

test('the page speaks the first of the browser’s languages that it has, and otherwise English', async () => {
  expect(await browserPrefers('tlh', 'de-AT', 'en')).toBe('de');
  expect(await browserPrefers('en-GB', 'de')).toBe('en');
  expect(await browserPrefers('tlh')).toBe('en');
  expect(await browserPrefers('en-US@posix')).toBe('en');
});

test('a language that is chosen in the footer keeps what was typed, and is remembered', async () => {
  const { user } = openPage('/tickets/new', server);
  await user.type(await screen.findByLabelText('What is it for?'), 'Oper');
  await user.click(screen.getByRole('button', { name: 'Deutsch' }));
  expect(await screen.findByLabelText('Wofür gilt es?')).toHaveValue('Oper');
  expect(document.title).toBe('Ticket verkaufen · Usher');
  expect(await browserPrefers('en-US')).toBe('de');
});

test('amounts and dates follow the reader’s language and region', async () => {
  expect(money(1234.5, euro)).toBe('€1,234.50');
  await browserPrefers('de-DE');
  expect(money(1234.5, euro)).toBe('1.234,50\u00a0€');
  expect(venueTime('2047-06-14T19:30', 'Europe/Berlin')).toBe('Fr., 14. Juni 2047, 19:30 (Ortszeit Berlin)');
  await browserPrefers('de-CH');
  expect(money(1234.5, euro)).toMatch(/1.234\.50$/);
});

test('a German price has a comma, and three digits after one are never read as thousands', async () => {
  await browserPrefers('de');
  expect(['12,50', '12.50', '1.500', '1.234,50 €', '12,500'].map((typed) => readPrice(typed, euro))).toEqual(['12.50', '12.50', '1500.00', '1234.50', null]);
  const { user } = openPage('/tickets/new', server, { config: { ...config, currency: 'eur' } });
  await user.type(await screen.findByLabelText('Preis'), '12,5');
  await user.type(screen.getByLabelText('Wofür gilt es?'), 'Oper');
  expect(screen.getByLabelText('Preis')).toHaveValue('12,50');
  await user.click(screen.getByRole('button', { name: 'Zum Verkauf einstellen' }));
  await screen.findByText('Eingestellt für 12,50 €');
});

test('every request asks for errors in the reader’s language', async () => {
  await browserPrefers('de-CH');
  const fetched = vi.spyOn(globalThis, 'fetch').mockResolvedValueOnce(new Response('{}'));
  await send('GET', '/api/config');
  expect(new Headers(fetched.mock.lastCall?.[1]?.headers).get('Usher-Language')).toBe('de-CH');
});
