// Money and time as people read them, by the browser's own rules for the reader's language and region.
import { i18n } from '@lingui/core';
import { t } from '@lingui/core/macro';

/** Such as "de-CH". */
export const locale = (): string => i18n.locales?.[0] ?? 'en';

/** What prices are in. How many decimals it has is the server's word: browsers do not agree on all. */
export interface Currency {
  code: string; // ISO 4217, in lower case
  decimals: number; // 2 for most, 0 for yen, 3 for dinars
}

const number_formats = new Map<string, Intl.NumberFormat>(); // they are slow to make

function numberFormat(options: Intl.NumberFormatOptions = {}): Intl.NumberFormat {
  const key = JSON.stringify([locale(), options]);
  const format = number_formats.get(key) ?? new Intl.NumberFormat(locale(), options);
  number_formats.set(key, format);
  return format;
}

const moneyFormat = ({ code, decimals }: Currency): Intl.NumberFormat =>
  numberFormat({ style: 'currency', currency: code.toUpperCase(), minimumFractionDigits: decimals, maximumFractionDigits: decimals });

export function money(amount: number, currency: Currency): string {
  return moneyFormat(currency).format(amount);
}

/** The amount in parts, so that a ticket can print the cents small. */
export function moneyParts(amount: number, currency: Currency): { type: string; value: string }[] {
  return moneyFormat(currency).formatToParts(amount);
}

export const formatDateTime = (at: Date) => i18n.date(at, { dateStyle: 'medium', timeStyle: 'short' });
export const formatCount = (n: number) => numberFormat().format(n);
export const hasDecimalComma = (): boolean => formatCount(0.5).includes(',');

export const day_ms = 86_400_000;

/** When something happens: the time, and the day unless it is within some hours. */
export const formatSoon = (at: Date) => (at.getTime() - Date.now() > day_ms / 2 ? formatDateTime(at) : i18n.date(at, { timeStyle: 'short' }));

/** 0:07, 14:05, 1:02:03, then days. Rounded up: "0:00" only when nothing is left. */
export function clockText(ms: number): string {
  if (ms >= 2 * day_ms) return durationText(ms);
  const seconds = Math.ceil(Math.max(0, ms) / 1000);
  const s = String(seconds % 60).padStart(2, '0');
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes}:${s}`;
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}:${s}`;
}

const units = [
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
  ['second', 1],
] as const;

/** "30 seconds", "14 minutes", "36 hours", "7 days": for a sentence or a screen reader. */
export function durationText(ms: number): string {
  const seconds = Math.ceil(Math.max(0, ms) / 1000);
  // The largest of which there are two, so that none is said too roughly.
  const [unit, length] = units.find(([, each]) => seconds >= 2 * each) ?? ['second', 1];
  const value = Math.round(seconds / length);
  return numberFormat({ style: 'unit', unit, unitDisplay: 'long' }).format(value);
}

/** The serial number printed on a ticket: the random end of its id, in groups. */
export function serial(id: string): string {
  const tail = id.slice(-9).toUpperCase();
  return `${tail.slice(0, 3)} ${tail.slice(3, 6)} ${tail.slice(6)}`;
}

/** The same with its label, and with spaces at which no line breaks. */
export const ticketNumber = (id: string): string => t`No. ${{ serial: serial(id) }}`.replaceAll(' ', '\u00a0');

/** An IBAN or a payment reference as it is printed. */
export const inFours = (text: string): string => text.replace(/.{4}(?!$)/g, '$& ');

/** A user's text inside a sentence, so that it keeps its own direction of writing. */
export const isolated = (text: string): string => `\u2068${text}\u2069`;
