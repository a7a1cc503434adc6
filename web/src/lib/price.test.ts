import { expect, test, vi } from 'vitest';
import { readPrice, tidyPrice } from './price';

const usd = { code: 'usd', decimals: 2 };

test('a price is read as the person who typed it meant it', () => {
  const read: [typed: string, usd: string][] = [
    ['20', '20.00'],
    [' 20. ', '20.00'],
    ['007', '7.00'],
    ['1.5', '1.50'],
    ['1,5', '1.50'],
    ['12,50', '12.50'],
    ['1,234', '1234.00'],
    ['1,234.5', '1234.50'],
    ['1.234,50', '1234.50'],
    ['1,234,567', '1234567.00'],
    ['1.234.567', '1234567.00'],
    ['1 234,50', '1234.50'],
    ['1\u00a0234.50', '1234.50'],
    ["1'234.50", '1234.50'],
    ['$1,234.50', '1234.50'],
    ['20 USD', '20.00'],
    ['usd 1,234', '1234.00'],
    ['20,-', '20.00'],
    ['20.—', '20.00'],
    ['１２', '12.00'],
    ['١٢', '12.00'],
    ['\u200f١٬٢٣٤٫٥٠', '1234.50'],
    ['۱۲٫۵', '12.50'],
    ['१२', '12.00'],
    ['.50', '0.50'],
    [',5', '0.50'],
    ['$.50', '0.50'],
    ['1,23,456', '123456.00'], // in India
    ['1,00,000/-', '100000.00'],
    ['1.500,-', '1500.00'],
    ['US$20', '20.00'],
    ['20 US$', '20.00'],
    ['USD $20', '20.00'],
    ['20 dollars', '20.00'],
    ['1 Dollar', '1.00'],
    ['90071992547409.91', '90071992547409.91'], // no number of JavaScript has room for more
  ];
  expect(read.map(([typed]) => [typed, tidyPrice(typed, usd)])).toEqual(read);
});

test('what is no price, or could be two, is none, and stays as it was typed', () => {
  for (const typed of ['', 'free', '20 €', 'EUR 20', '2$0', '12 34', '-5', '1.234', '1.500', '0,123', '12,34,56', ',123', 'C$20', '20 kr', '1e3', '0x10', '1.2.3', '19.999', '.', ',']) {
    expect([typed, readPrice(typed, usd)]).toEqual([typed, null]);
    expect(tidyPrice(typed, usd)).toBe(typed);
  }
});

test('currencies have decimals of their own', () => {
  expect(['1,234', '5', '1.5', '1,5'].map((typed) => tidyPrice(typed, { code: 'jpy', decimals: 0 }))).toEqual(['1234', '5', '1.5', '1,5']);
  // In Kuwait "12,500" is thousands, and in Tunis it is twelve and a half: it was read as thousands.
  expect(['1.234', '12,500', '1,234.5', '12 500', '12,5', '5'].map((typed) => tidyPrice(typed, { code: 'tnd', decimals: 3 }))).toEqual(['1.234', '12,500', '1234.500', '12500.000', '12.500', '5.000']);
  // Where nothing is smaller than a dong, a point can only stand between thousands.
  expect(['150.000', '150,000 ₫', '20.00'].map((typed) => tidyPrice(typed, { code: 'vnd', decimals: 0 }))).toEqual(['150000', '150000', '20']);
  expect(['kr. 250', '250 kr.', '250,-', '250:-', '1.250,00 kr'].map((typed) => tidyPrice(typed, { code: 'dkk', decimals: 2 }))).toEqual(['250.00', '250.00', '250.00', '250.00', '1250.00']);
});

test('the sign is known in whatever way the browser’s own language writes it', () => {
  const { NumberFormat } = Intl;
  function inJapan(_: unknown, options: Intl.NumberFormatOptions) {
    return new NumberFormat('ja', options);
  }
  vi.spyOn(Intl, 'NumberFormat').mockImplementation(inJapan as typeof NumberFormat);
  expect(['¥1,000', '￥1000', '１０００円'].map((typed) => tidyPrice(typed, { code: 'jpy', decimals: 0 }))).toEqual(['1000', '1000', '1000']);
});
