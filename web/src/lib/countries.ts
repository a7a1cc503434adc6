// The countries of ISO 3166-1, by the names that the browser has for them.
import { locale } from './format';

// Browsers also name these regions, which are not countries of the standard.
const others = new Set('AC CP CQ DG EA EU EZ IC QO TA UN XA XB ZZ'.split(' '));
const letters = Array.from({ length: 26 }, (_, i) => String.fromCharCode(65 + i));

export const countryName = (code: string): string | undefined =>
  new Intl.DisplayNames(locale(), { type: 'region' }).of(code);

export function countries(): [code: string, name: string][] {
  const names = new Intl.DisplayNames(locale(), { type: 'region', fallback: 'none' });
  const isCurrent = (code: string): boolean => new Intl.Locale(`und-${code}`).region === code;
  return letters
    .flatMap((first) =>
      letters.map((second): [string, string] => [first + second, names.of(first + second) ?? '']),
    )
    .filter(([code, name]) => name && !others.has(code) && isCurrent(code))
    .sort((a, b) => a[1].localeCompare(b[1], locale()));
}
