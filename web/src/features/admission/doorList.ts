// Reads what a door needs to know of a show: its tickets, and the names on their orders.
import { t } from '@lingui/core/macro';
import { type Answer, type Options, send } from '@/lib/api';
import { answerText } from '@/lib/office';
import type { DoorTicket, Schemas } from '@/lib/schema';

export type DoorName = Schemas['DoorName'];

export async function readAll<Row>(
  first: string,
  options: Options,
  onPage?: () => void,
): Promise<Row[]> {
  const rows: Row[] = [];
  for (let path: string | null = first; path;) {
    const page: Answer<Row[]> = await send<Row[]>('GET', path, options);
    onPage?.();
    rows.push(...page.data);
    path = page.rest;
  }
  return rows;
}

export const readNames = (showId: string, options: Options): Promise<DoorName[]> =>
  readAll(`/api/door/lists/${showId}/names`, options);

export const byOrder = (names: DoorName[]): Map<string, DoorName> =>
  new Map(names.map((each) => [each.orderId, each]));

/** The buyer of a ticket that was given away is not the person at the door. */
export function holderText({ transferred }: DoorTicket, order: DoorName | undefined): string {
  return transferred ? t`Gift` : (order?.name ?? '');
}

/** The name on the ticket, if the show has asked for it. */
export function nameOn(ticket: DoorTicket, order: DoorName | undefined): string | undefined {
  const answers = ticket.transferred ? [] : (ticket.answers ?? order?.answers ?? []);
  return answers.find(({ kind, ticketId }) => kind === 'name' && ticketId === ticket.id)?.answer;
}

/** The other answers for these tickets of one order, and the extras of that order. */
export function notesOn(tickets: DoorTicket[], order: DoorName | undefined): string[] {
  const [first] = tickets;
  if (!first || first.transferred) return [];
  const { answers = order?.answers ?? [], extras = order?.extras ?? [] } = first;
  const own = answers.filter(
    ({ kind, ticketId }) =>
      kind !== 'name' && (!ticketId || tickets.some(({ id }) => id === ticketId)),
  );
  const list = extras.map(({ name, quantity }) => `${quantity} × ${name}`).join(', ');
  return [...own.map(answerText), ...(list ? [t`For the whole order: ${list}`] : [])];
}

// The letters that have no accent to drop.
const plain_letters: Record<string, string> = {
  ß: 'ss',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ı: 'i',
  æ: 'ae',
  œ: 'oe',
};

const plain = (text: string): string =>
  text
    .toLowerCase()
    .normalize('NFKD')
    .replace(/[\p{M}'’]/gu, '')
    .replace(/[ßøłđıæœ]/g, (letter) => plain_letters[letter] ?? letter);

/** Müller is typed as Muller or Mueller, and the other way round. */
const spellingsOf = (text: string): string[] => [
  plain(text),
  plain(text.normalize('NFKD').replaceAll('\u0308', 'e')),
];

/** Finds orders by their number, or by every word of a name in any order and spelling. */
export function orderMatcher(query: string): (order: DoorName) => boolean {
  const words = query
    .split(/[\s,.-]+/)
    .filter(Boolean)
    .map(spellingsOf);
  const digits = query.replace(/[\s#.-]/g, '');
  return ({ name, orderNumber, answers = [] }) => {
    const names = answers.filter(({ kind }) => kind === 'name').map(({ answer }) => answer);
    const text = [name, ...names].flatMap(spellingsOf).join(' ');
    const hasWords =
      words.length > 0 && words.every((word) => word.some((spelling) => text.includes(spelling)));
    return hasWords || orderNumber.replace('-', '') === digits;
  };
}
