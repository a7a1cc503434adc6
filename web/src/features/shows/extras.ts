// The extras and donations that a buyer has chosen.
import type { Currency } from '@/lib/format';
import { readPrice, tidyPrice } from '@/lib/price';
import type { Schemas } from '@/lib/schema';
import type { ShowCategory } from './api';

/** By name: a quantity, or the amount of a donation as it was typed. */
export type ExtraChoice = Record<string, string>;

export const typedFor = (choice: ExtraChoice, { name }: ShowCategory): string =>
  Object.hasOwn(choice, name) ? (choice[name] ?? '') : '';

export const chosenAmong = (extras: ShowCategory[], choice: ExtraChoice): ShowCategory[] =>
  extras.filter((each) => !/^\s*0*\s*$/.test(typedFor(choice, each)));

export const extraLines = (
  extras: ShowCategory[],
  choice: ExtraChoice,
  currency: Currency,
): [ShowCategory, number][] =>
  chosenAmong(extras, choice).map((each) =>
    each.donation
      ? [{ name: each.name, price: Number(readPrice(typedFor(choice, each), currency) ?? 0) }, 1]
      : [each, Number(typedFor(choice, each))],
  );

/** Undefined if none is chosen. */
export function wantedExtras(
  extras: ShowCategory[],
  choice: ExtraChoice,
  currency: Currency,
): Schemas['WantedExtra'][] | undefined {
  const wanted = chosenAmong(extras, choice).map((each) => ({
    name: each.name,
    ...(each.donation
      ? { amount: tidyPrice(typedFor(choice, each), currency) }
      : { quantity: Number(typedFor(choice, each)) }),
  }));
  return wanted.length > 0 ? wanted : undefined;
}
