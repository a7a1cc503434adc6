// Reads and verifies a ticket code without the server (docs/reference/tickets.md has the format).
import nacl from 'tweetnacl';
import type { TicketKeys } from '@/lib/schema';

const base32_digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';
const signing_context = 'usher ticket 1';
const payload_bytes = 26;

export const hex = (bytes: Uint8Array): string => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
const bytesOf = (text: string): Uint8Array => Uint8Array.from(text, (character) => character.charCodeAt(0));

export type ReadCode = { fault: 'malformed' } | { fault: 'foreign' | 'forged' | null; ticketId: string; codeId: string };

export function readCode(text: string, keys: TicketKeys['keys']): ReadCode {
  const digits = /^U1([A-Z2-7]{144})$/i.exec(text.trim())?.[1]?.toUpperCase();
  if (!digits) return { fault: 'malformed' };
  const bits = Array.from(digits, (digit) => base32_digits.indexOf(digit).toString(2).padStart(5, '0')).join('');
  const bytes = Uint8Array.from(bits.match(/.{8}/g) ?? [], (byte) => parseInt(byte, 2));
  const ids = { ticketId: hex(bytes.slice(2, 14)), codeId: hex(bytes.slice(14, payload_bytes)) };
  const key = keys.find(({ kid }) => kid === hex(bytes.slice(0, 2)));
  if (!key) return { fault: 'foreign', ...ids };
  const message = Uint8Array.from([...bytesOf(signing_context), ...bytes.slice(0, payload_bytes)]);
  const publicKey = bytesOf(atob(key.x.replaceAll('-', '+').replaceAll('_', '/')));
  return { fault: nacl.sign.detached.verify(message, bytes.slice(payload_bytes), publicKey) ? null : 'forged', ...ids };
}
