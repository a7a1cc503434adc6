import { locale } from './format';

/** A rate in percent, with all of its up to three decimals. */
export const percentText = (percent: number): string => (percent / 100).toLocaleString(locale(), { style: 'percent', maximumFractionDigits: 3 });
