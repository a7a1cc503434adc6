// A file of seats, the seller's choices for reading it, and what the server makes of both.
import { hasStatus } from '@/lib/api';
import type { SeatColumns, SeatPreview } from '../api';
import { isPlan, upload } from './upload';

export interface SeatFile {
  file: File;
  mapping: SeatColumns['used'];
  /** IDs of warnings. */
  aisles: number[] | 'all';
  /** Categories of the file whose seats are never sold. */
  unsold: string[];
}

export interface Reading {
  found?: SeatPreview;
  columns?: SeatColumns | undefined;
  error?: unknown;
}

/** `owner` is the path of a show or a production. */
export function seatsPath(owner: string, { mapping, aisles, unsold }: SeatFile, flag?: 'preview' | 'columnsOnly'): string {
  const query = new URLSearchParams(flag && { [flag]: 'true' });
  for (const [field, title] of Object.entries(mapping)) query.set(`${field}Column`, title);
  if (aisles.length > 0) query.set('aisles', String(aisles));
  if (unsold.length > 0) query.set('unsold', String(unsold));
  return `${owner}/seats?${query}`.replace(/\?$/, '');
}

/** A refused CSV file still has columns, so that the seller can map them. */
export async function readSeats(owner: string, source: SeatFile, onProgress: (share: number) => void): Promise<Reading> {
  try {
    const found = await upload<SeatPreview>(seatsPath(owner, source, 'preview'), source.file, onProgress);
    return { found, columns: found.columns };
  } catch (error) {
    if (!hasStatus(error, 400) || (await isPlan(source.file))) return { error };
    return { error, columns: await upload<SeatColumns>(seatsPath(owner, source, 'columnsOnly'), source.file, onProgress).catch(() => undefined) };
  }
}

/** The server imports a file without categories only if it is told that no ignored column has them. */
export const confirmed = (source: SeatFile, columns: SeatColumns | undefined): SeatFile => (columns && !columns.used.category && !columns.used.price ? { ...source, mapping: { ...source.mapping, category: '' } } : source);
