import { plural } from '@lingui/core/macro';
import { dateAndVenue, type Dated } from './venueTime';

/** The date and venue of an order, a sale or a ticket, if it belongs to a show. */
export const occasionText = (show: Dated | undefined): string | undefined => show && dateAndVenue(show);

export const seasonText = (nights: number): string => plural({ count: nights }, { one: 'Season ticket for # date', other: 'Season ticket for # dates' });
