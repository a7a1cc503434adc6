// The reader's language: which one it is, and loading its messages. A catalogue in src/locales is all that a language needs.
import { i18n, type Messages } from '@lingui/core';
import { keepPageOffline, offlineLanguage } from './offline';
import { patiently } from './patiently';
import { readStored, writeStored } from './storage';

const storage_name = 'usher:language';
const source_language = 'en';

// scripts/catalogues.ts splits each catalogue, so that buyers do not load the organiser's messages.
const catalogues = {
  buyer: import.meta.glob<Messages>('../locales/*.po', { query: '?buyer', import: 'default' }),
  organiser: import.meta.glob<Messages>('../locales/*.po', { query: '?organiser', import: 'default' }),
};
type Part = keyof typeof catalogues;
const parts_in_use = new Set<Part>(['buyer']);

export const languages = Object.keys(catalogues.buyer).map((path) => path.replace(/^.*\/|\.po$/g, ''));

// Some browsers report the system's name of a locale, such as "en-US@posix", which Intl refuses.
const browsersTags = (): string[] => navigator.languages.filter((tag) => /^[a-z]{2,3}(-[a-z]{4})?(-[a-z]{2}|-\d{3})?$/i.test(tag));
const isAlike = (a: string, b: string): boolean => a.split('-')[0] === b.split('-')[0];

/** The stored choice, or else the first of the browser's languages that has a catalogue. */
function preferredLanguage(): string {
  const wanted = [readStored<string>('local', storage_name) ?? [], browsersTags()].flat();
  const offered = wanted.map((tag) => languages.find((each) => each === tag) ?? languages.find((each) => isAlike(each, tag)));
  return offered.find(Boolean) ?? source_language;
}

async function load(language: string, part: Part): Promise<void> {
  // Even an import that needs no request ends in a later task, so the browser could paint an empty page first.
  const early = (globalThis as { usherMessages?: Record<string, Messages> }).usherMessages?.[`${language}.${part}`];
  i18n.load(language, early ?? (await catalogues[part][`../locales/${language}.po`]?.()) ?? {});
}

async function activate(language: string): Promise<void> {
  for (const part of parts_in_use) await load(language, part); // also a part that comes into use meanwhile
  // The browser's region, such as de-CH, decides how numbers and dates are written.
  i18n.activate(language, [browsersTags().find((tag) => isAlike(tag, language)) ?? language]);
  document.documentElement.lang = language;
  if (offlineLanguage()) keepPageOffline();
}

/** Nothing can be shown before this has finished. Without a network, the language that was kept for that stands in. */
export async function startLanguage(): Promise<void> {
  const preferred = preferredLanguage();
  await activate(preferred).catch(() => patiently(() => activate(offlineLanguage() ?? preferred)));
}

export async function chooseLanguage(language: string): Promise<void> {
  await activate(language);
  writeStored('local', storage_name, language);
  document.cookie = `usher_language=${language};path=/;max-age=31536000;samesite=lax`; // the node sends that language with the page
}

export function loadOrganiserMessages(): Promise<void> {
  parts_in_use.add('organiser');
  return load(i18n.locale, 'organiser');
}

/** The language with the browser's region, such as de-CH. */
export const languageTag = (): string => i18n.locales?.[0] ?? i18n.locale;
/** The server writes its errors, mail and PDFs in it. */
export const languageHeader = (): Record<string, string> => ({ 'Usher-Language': languageTag() });
