// A show's page is in exchange mode while its address names the tickets that are given for new ones.
import { useLocation } from './router';

export interface Exchange {
  orderId: string;
  ticketIds: string[];
}

const isId = (text: string): boolean => /^[\da-f]{24}$/.test(text);

export const exchangePath = (showId: string, { orderId, ticketIds }: Exchange): string =>
  `/shows/${showId}?exchange=${[orderId, ...ticketIds].join('.')}`;

export function useExchange(): Exchange | undefined {
  const [orderId = '', ...ticketIds] = useLocation().search.get('exchange')?.split('.') ?? [];
  return isId(orderId) && ticketIds.length > 0 && ticketIds.every(isId)
    ? { orderId, ticketIds }
    : undefined;
}
