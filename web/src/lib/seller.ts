// The organisation that the user works for in this tab, and what their role there allows.
import { type QueryClient, skipToken, useQuery } from '@tanstack/react-query';
import type { Organisation, Role } from './schema';
import { useCurrentUser } from './session';
import { readStored, writeStored } from './storage';

// The table in docs/reference/organisations.md. The server decides; this only keeps useless controls off the page.
const holders = {
  admit: ['owner', 'manager', 'box_office', 'door'],
  sales: ['owner', 'manager', 'editor', 'box_office'],
  edit: ['owner', 'manager', 'editor'],
  counter: ['owner', 'manager', 'box_office'], // also refunds what the box office has sold
  manage: ['owner', 'manager'], // also the money and the invoices
  own: ['owner'],
} satisfies Record<string, Role[]>;

export type Permission = keyof typeof holders;

/** `lost` names the organisation that this one replaced when the user was removed from it. */
export type Choice = Organisation & { lost?: string };

export interface Seller extends Choice {
  /** For a request's options and a cache key. It is undefined for the user's own organisation. */
  organisation: string | undefined;
  may: (permission: Permission) => boolean;
}

// The query cache holds this tab's choice, so a switch in another tab changes only what a new tab starts with.
const choiceKey = (userId: string): string[] => ['seller', userId];
const storageName = (userId: string): string => `usher:organisation:${userId}`;

export const choiceOf = (client: QueryClient, userId: string): Choice | undefined => client.getQueryData<Choice>(choiceKey(userId));

export function updateChoice(client: QueryClient, userId: string, choice: Choice): void {
  client.setQueryData(choiceKey(userId), choice);
  writeStored('session', storageName(userId), choice);
}

export function chooseSeller(client: QueryClient, userId: string, chosen: Organisation): void {
  updateChoice(client, userId, chosen);
  writeStored('local', storageName(userId), chosen);
}

/** It needs no request. The organiser's area keeps it current (lib/organisations.ts). */
export function useSeller(): Seller {
  const userId = useCurrentUser()?.id ?? '';
  const own: Choice = { id: userId, name: '', personal: true, approved: true, blocked: false, role: 'owner' };
  const initialData = (): Choice => readStored<Choice>('session', storageName(userId)) ?? readStored<Choice>('local', storageName(userId)) ?? own;
  const { data: choice = own } = useQuery<Choice>({ queryKey: choiceKey(userId), queryFn: skipToken, initialData, gcTime: Infinity });
  return { ...choice, organisation: choice.id === userId ? undefined : choice.id, may: (permission) => holders[permission].some((role) => role === choice.role) };
}

/** For a buyer's page: whether this seller is the user, or the organisation that the user works for. */
export function useIsOurs(): (sellerId: string) => boolean {
  const user = useCurrentUser();
  const { organisation } = useSeller();
  return (sellerId) => sellerId === user?.id || sellerId === organisation;
}
