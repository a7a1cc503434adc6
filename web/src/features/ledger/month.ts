import { locale } from '@/lib/format';

/** "2047-06" becomes "June 2047". */
export const monthText = (month: string): string => new Date(`${month}-01T00:00:00Z`).toLocaleDateString(locale(), { month: 'long', year: 'numeric', timeZone: 'UTC' });
