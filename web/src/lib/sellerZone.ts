// The time zone of the seller's days and months. The server decides it.
import { keys } from './keys';
import { type Schemas, useOwn } from './office';

export const invoice_details_path = '/api/seller/invoice-details';
export const invoice_details_key = [...keys.orders, 'invoice details'];

/** Undefined until it is read, and for a seller who has neither set a zone nor made a show. */
export function useSellerZone(isNeeded = true): string | undefined {
  const path = isNeeded ? invoice_details_path : undefined;
  return useOwn<Schemas['InvoiceDetails']>(invoice_details_key, path).data?.effectiveTimeZone;
}
