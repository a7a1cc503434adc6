// What people type as a price.
import { type Currency, hasDecimalComma } from './format';

function nameOf({ code }: Currency, currencyDisplay: 'narrowSymbol' | 'name', amount: number): string {
  const format = new Intl.NumberFormat(undefined, { style: 'currency', currency: code, currencyDisplay, maximumFractionDigits: 0 });
  return format.formatToParts(amount).find((part) => part.type === 'currency')?.value ?? code;
}

/** The sign that people know the currency by: "$", "€", "kr". */
export const signOf = (currency: Currency) => nameOf(currency, 'narrowSymbol', 0);

// "US$", "A$", "$", "usd", "dollar", "dollars", and "USD $20" has two of them.
function marksOf(currency: Currency): string[] {
  const { code } = currency;
  const sign = signOf(currency);
  const names = [1, 2].map((amount) => nameOf(currency, 'name', amount).replace(/^.* /, ''));
  return [code.slice(0, 2) + sign, code.slice(0, 1) + sign, sign, code, ...names, sign].map(western);
}

/**
 * A price as people type it, as the server reads it: "20" becomes "20.00", "1,5" is one and a half,
 * "1,234", "1 234" and "$1,234.50" are thousands, as are "1.234,50" and India's "1,23,456"; "20,-" and
 * "20/-" are 20, ".50" is half of one, and "١٢" is 12.
 * For a reader who writes a decimal comma, point and comma change places: "1.500" is thousands.
 * Null: no price, one in another currency, or one that could be read in two ways.
 */
export function readPrice(text: string, currency: Currency): string | null {
  const { decimals } = currency;
  const bare = marksOf(currency)
    .reduce(without, western(text).trim())
    .replace(/(?<=[.,]) ?[-–—]+$/, '00')
    .replace(/[:/] ?[-–—=]+$/, '')
    .replace(/[\s'’_]/g, ' ')
    .replace(/[.,]/g, asInEnglish);
  if (decimals === 3 && /^[1-9]\d{0,2},\d{3}$/.test(bare)) return null; // thousands in Kuwait, a fraction in Tunis
  for (const [group, point] of [[',', '.'], ['.', ','], [' ', '.'], [' ', ',']] as const) {
    const [whole = '', fraction, ...more] = bare.split(point);
    const groups = whole.split(group);
    const isWhole = whole === '' ? Boolean(fraction) : isGrouped(groups);
    // "1.500" is a thousand and a half to most, and one and a half to nobody: only where there are three decimals.
    const isFraction = fraction === undefined || (/^\d*$/.test(fraction) && fraction.replace(/0+$/, '').length <= decimals && (fraction.length !== 3 || decimals === 3));
    const isClear = group !== '.' || fraction !== undefined || groups.length !== 2 || decimals === 0;
    if (isWhole && isFraction && isClear && more.length === 0) return fixed(groups.join(''), fraction ?? '', decimals);
  }
  return null;
}

/** What is sent: the price as it was read, or what was typed, which the server then refuses. */
export const tidyPrice = (text: string, currency: Currency) => readPrice(text, currency) ?? text.trim();

/** A price in the server's form ("12.50") as it stands in the reader's field ("12,50"). */
export const inField = (price: string): string => (hasDecimalComma() ? price.replace('.', ',') : price);

const asInEnglish = (sign: string): string => (hasDecimalComma() ? (sign === ',' ? '.' : ',') : sign);

// Not at all, in threes, or as in India: in twos before the last three.
const isGrouped = (groups: string[]) => /^(\d+|[1-9]\d{0,2}(,\d{3})+|[1-9]\d?(,\d\d)+,\d{3})$/.test(groups.join());

// Digits and points of any script, without the marks that say which way it runs, and "kr." without its point.
const western = (text: string) =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\p{Nd}/gu, digit)
    .replace(/٫/g, '.')
    .replace(/[٬،]/g, ',')
    .replace(/\p{Cf}/gu, '')
    .replace(/(?<=\p{L})\./gu, '');

// Unicode has the digits of a script in a row, zero first.
function digit(character: string): string {
  const at = character.codePointAt(0) ?? 0;
  let value = 0;
  while (value < 9 && /\p{Nd}/u.test(String.fromCodePoint(at - value - 1))) ++value;
  return String(value);
}

// Without the currency in front or behind.
function without(text: string, mark: string): string {
  if (text.startsWith(mark)) return text.slice(mark.length).trim();
  return text.endsWith(mark) ? text.slice(0, -mark.length).trim() : text;
}

// By its digits: a number of JavaScript has not room for all prices.
function fixed(whole: string, fraction: string, decimals: number): string {
  const rest = fraction.slice(0, decimals).padEnd(decimals, '0');
  return (whole.replace(/^0+(?=\d)/, '') || '0') + (rest ? `.${rest}` : '');
}
