// The text of an EPC QR code (EPC069-12, version 002), from which a banking app fills in a transfer in euros.
import type { Schemas } from '@/lib/schema';

const bytes_max = 331;

/** Null if the account holder's name does not fit. `reference` is an ISO 11649 creditor reference. */
export function epcText(
  { holder, iban, bic = '' }: Schemas['BankAccount'],
  euros: number,
  reference: string,
): string | null {
  const text = [
    'BCD',
    '002',
    '1',
    'SCT',
    bic,
    holder,
    iban,
    `EUR${euros.toFixed(2)}`,
    '',
    reference,
  ].join('\n');
  return new TextEncoder().encode(text).length <= bytes_max ? text : null;
}
