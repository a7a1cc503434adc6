// The shapes and reads that the box office, codes, audience and invoices share.
import { t } from '@lingui/core/macro';
import { type InfiniteData, type QueryKey, skipToken, useInfiniteQuery, type UseInfiniteQueryResult, useQuery, type UseQueryResult } from '@tanstack/react-query';
import { type Answer, send } from './api';
import type { components } from './api-types';
import { useSeller } from './seller';

export type Schemas = components['schemas'];
export type CounterPayment = Schemas['BoxOfficePayment'];

export const paymentNames = (): Record<CounterPayment, string> => ({ cash: t`Cash`, terminal: t`Card terminal`, complimentary: t`Complimentary`, transfer: t`Bank transfer` });

export function answerText({ question, kind, answer }: Schemas['Answer']): string {
  const isFlag = kind === 'yes_no' || kind === 'consent';
  return `${question.replace(/:$/, '')}${question.endsWith('?') ? '' : ':'} ${isFlag ? (answer === 'yes' ? t`Yes` : t`No`) : answer}`;
}

const own = { own: true, fresh: true };

/** Reads `path` for the chosen organisation. `key` must be below one that signing out clears. */
export function useOwn<T>(key: QueryKey, path: string | undefined, poll_ms?: (data: T) => number | false): UseQueryResult<T> {
  const { organisation } = useSeller();
  return useQuery<T>({
    queryKey: [...key, 'own', path, organisation],
    queryFn: path === undefined ? skipToken : async ({ signal }) => (await send<T>('GET', path, { ...own, organisation, signal })).data,
    gcTime: 0,
    refetchInterval: ({ state }) => (state.data !== undefined && poll_ms ? poll_ms(state.data) : false),
  });
}

export type Pages<Row> = UseInfiniteQueryResult<InfiniteData<Answer<Row[]>>>;

/** The same for a list in pages. */
export function useOwnPages<Row>(key: QueryKey, path: string, poll_ms?: number): Pages<Row> {
  const { organisation } = useSeller();
  return useInfiniteQuery({
    queryKey: [...key, 'own pages', path, organisation],
    queryFn: ({ pageParam, signal }) => send<Row[]>('GET', pageParam, { ...own, organisation, signal }),
    initialPageParam: path,
    getNextPageParam: (page) => page.rest,
    gcTime: 0,
    refetchInterval: poll_ms ?? false,
  });
}

export const rowsIn = <Row>({ data }: Pages<Row>): Row[] => data?.pages.flatMap((page) => page.data) ?? [];
