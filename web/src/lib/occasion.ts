import type { Occasion } from './schema';

/** The date and venue that stand beside a show's title. The date is in the venue's zone. */
export const occasionText = (show: Pick<Occasion, 'when' | 'venue'> | undefined): string | undefined => show && [show.when, show.venue].filter(Boolean).join(' · ');
