// A code as its form holds it, and the request that the form makes of it.
import type { Currency } from '@/lib/format';
import { inField, tidyPrice } from '@/lib/price';
import { localTime } from '@/lib/zones';
import type { Code, CodeBody } from './api';

export type Texts = Record<'code' | 'percentOff' | 'amountOff' | 'validFrom' | 'validUntil' | 'timeZone' | 'maxUses' | 'maxTickets', string>;

export interface Reach {
  kind: 'all' | 'production' | 'show';
  id: string;
  categories: string[];
}

export interface Draft {
  texts: Texts;
  reach: Reach;
  discount: 'percent' | 'amount' | 'none';
  presale: boolean;
}

export function draftOf(code: Code | undefined, { decimals }: Currency, timeZone: string): Draft {
  const timeOf = (at: string | null | undefined): string => (at ? localTime(new Date(at), timeZone) : '');
  return {
    texts: {
      code: code?.code ?? '',
      percentOff: String(code?.percentOff ?? ''),
      amountOff: inField(code?.amountOff?.toFixed(decimals) ?? ''),
      validFrom: timeOf(code?.validFrom),
      validUntil: timeOf(code?.validUntil),
      timeZone,
      maxUses: String(code?.maxUses ?? ''),
      maxTickets: String(code?.maxTickets ?? ''),
    },
    reach: { kind: code?.showId ? 'show' : code?.productionId ? 'production' : 'all', id: code?.showId ?? code?.productionId ?? '', categories: code?.categories ?? [] },
    discount: code?.amountOff ? 'amount' : !code || code.percentOff ? 'percent' : 'none',
    presale: code?.presale ?? false,
  };
}

export const scopeOf = ({ kind, id }: Reach): Pick<CodeBody, 'showId' | 'productionId'> => ({ showId: (kind === 'show' && id) || null, productionId: (kind === 'production' && id) || null });

export function bodyOf({ texts, reach, discount, presale }: Draft, currency: Currency): CodeBody {
  return {
    code: texts.code.trim(),
    ...scopeOf(reach),
    percentOff: (discount === 'percent' && texts.percentOff.replace('%', '').trim()) || null,
    amountOff: (discount === 'amount' && tidyPrice(texts.amountOff, currency)) || null,
    categories: reach.categories,
    presale,
    validFrom: texts.validFrom || null,
    validUntil: texts.validUntil || null,
    timeZone: texts.timeZone.trim(),
    maxUses: texts.maxUses.trim() || null,
    maxTickets: texts.maxTickets.trim() || null,
  };
}

/** An edit sends only what has changed, so it does not undo a colleague's. The times depend on their zone. */
export function changesOf(before: CodeBody, after: CodeBody): CodeBody {
  const isZoneChanged = before.timeZone !== after.timeZone;
  const isSent = (name: keyof CodeBody): boolean => name === 'timeZone' || (isZoneChanged && name.startsWith('valid')) || JSON.stringify(before[name]) !== JSON.stringify(after[name]);
  return Object.fromEntries(Object.entries(after).filter(([name]) => isSent(name as keyof CodeBody)));
}
