// What buyers read about shows.
import { formatCount, language } from '@/lib/format';

const wallClock = new Intl.DateTimeFormat(language, { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric', hour: 'numeric', minute: '2-digit', timeZone: 'UTC' });

/** A local time from the server as it stands, whatever the browser knows about that zone. */
export const venueTime = (local: string, zone: string): string => `${wallClock.format(new Date(`${local.slice(0, 16)}Z`))} (${zone})`;

export const counted = (count: number, noun: string): string => `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`;

export const showTexts = {
  status: { draft: 'Draft', scheduled: 'On sale soon', on_sale: 'On sale', stopped: 'Sale stopped', ended: 'Sale ended', cancelled: 'Cancelled' },
  list: {
    title: 'Shows',
    lead: 'Pick a date, choose your seats, and pay once.',
    mine: 'My shows',
    create: 'Create a show',
    search: 'Search shows',
    from: 'From',
    to: 'Until',
    none: 'No shows found',
    more: 'Show more',
    priceFrom: (price: string) => `from ${price}`,
  },
  page: {
    calendar: 'Add to calendar',
    manage: 'Manage this show',
    by: (organizer: string) => `Presented by ${organizer}`,
    opens: (when: string) => `The sale opens on ${when}.`,
    cancelled: 'All buyers are refunded.',
    held: (count: number) => `You are holding ${counted(count, 'ticket')}`,
    heldBody: 'They are yours once you pay. Nobody else can buy them meanwhile, so they do not count as available below.',
    toOrder: 'Go to the order',
  },
  buy: {
    title: 'Tickets',
    free: 'Free',
    left: (count: number) => (count === 0 ? 'Sold out' : `${formatCount(count)} left`),
    standing: 'General admission',
    best: 'Best available seats',
    shared: (name: string) => `Same places as ${name}`,
    quantity: (category: string) => `Number of tickets: ${category}`,
    together: 'Seats next to each other',
    limit: (count: number) => `At most ${counted(count, 'ticket')} per buyer.`,
    full: (count: number) => `You can choose at most ${counted(count, 'ticket')}.`,
    priceOf: (seat: string) => `Price of ${seat}`,
    remove: 'Remove',
    lost: 'No longer available',
    lostSeats: 'A seat that you chose is no longer available.',
    nothing: 'Choose your tickets',
    reserve: (count: number, total: string) => `Reserve ${counted(count, 'ticket')} for ${total}`,
    signIn: 'Sign in to buy',
  },
  map: {
    title: 'Or choose your own seats',
    label: 'Seat map',
    help: 'Tap to zoom in and choose, drag to move. By keyboard: arrows move, N finds the next free seat, Enter chooses, + and − zoom.',
    zoomIn: 'Zoom in',
    zoomOut: 'Zoom out',
    whole: 'Reset',
    states: { free: 'available', taken: 'taken', chosen: 'chosen' },
    seat: (section: string, row: string, seat: string) => `${section ? `${section}, row` : 'Row'} ${row}, seat ${seat}`,
    list: 'Choose from a list of seats',
    section: 'Section',
    row: 'Row',
    seats: 'Seats',
    withFree: (name: string, free: number) => `${name} (${formatCount(free)} available)`,
  },
};
