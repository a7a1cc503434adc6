// The answers to a show's questions, between a form and a request.
import type { Schemas } from './schema';

export type Question = Schemas['Question'];

/** By `keyOf`, so that an answer stays with its ticket when others are added or removed. */
export type Given = Record<string, string>;

/** The tickets are listed in the order of the request. */
export interface AskedTicket {
  key: string;
  label: string;
}

export const keyOf = (questionId: string, ticketKey = ''): string => `${questionId} ${ticketKey}`;

export function answersBody(
  questions: Question[] | undefined,
  tickets: AskedTicket[],
  given: Given = {},
): Pick<Schemas['BoxOfficeSale'], 'answers' | 'ticketAnswers'> {
  if (!questions) return {};
  const answersOf = (ticketKey?: string): Record<string, string> =>
    Object.fromEntries(
      questions
        .filter(({ perTicket }) => perTicket === (ticketKey !== undefined))
        .map(({ id }) => [id, given[keyOf(id, ticketKey)] ?? '']),
    );
  return {
    answers: answersOf(),
    ticketAnswers: questions.some(({ perTicket }) => perTicket)
      ? tickets.map(({ key }) => answersOf(key))
      : [],
  };
}

/** The tickets of an order's items. `seatOf` names a chosen seat. */
export function ticketsIn(
  items: NonNullable<Schemas['BoxOfficeSale']['items']>,
  seatOf: (ticketId: string) => string,
): AskedTicket[] {
  return items.flatMap(
    ({ category = '', quantity = 0, ticketIds }) =>
      ticketIds?.map((id) => ({ key: id, label: `${category} · ${seatOf(id)}` })) ??
      Array.from({ length: quantity }, (_, i) => ({ key: `${i} ${category}`, label: category })),
  );
}
