// The shop's identity, which comes with the page.
import { useQuery } from '@tanstack/react-query';
import { send } from './api';
import { keys } from './keys';
import type { Schemas } from './schema';

export type ShopIdentity = Schemas['Shop'];

const plain_shop: ShopIdentity = { name: 'Usher', email: '', phone: '', versions: {}, sendsMail: false, guestCheckout: false };
let name = plain_shop.name;

export const shopName = (): string => name;

/** Gives the page the shop's name and colours. */
export function applyShop(shop: ShopIdentity): ShopIdentity {
  const { style } = document.documentElement;
  name = shop.name;
  style.setProperty('--shop-on-light', shop.colourOnLight ?? '');
  style.setProperty('--shop-on-dark', shop.colourOnDark ?? '');
  return shop;
}

export function useShop(): ShopIdentity {
  return useQuery({ queryKey: keys.shop, queryFn: async () => applyShop((await send<ShopIdentity>('GET', '/api/shop')).data), staleTime: 600_000 }).data ?? plain_shop;
}
