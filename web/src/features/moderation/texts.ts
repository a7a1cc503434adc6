import { formatCount } from '@/lib/format';

const voids = 'Every ticket becomes void, and every buyer is refunded. This cannot be undone.';

export const words = {
  reason: 'Reason',
  reasonHint: 'Kept in the audit log.',
  lookUp: { title: 'Accounts and orders', query: 'Address, or ID of a user or an order', action: 'Look up' },
  standing: { closed: 'Closed', blocked: 'Blocked', active: 'Active' },
  block: 'Block account',
  unblock: 'Unblock account',
  stopped: 'Its shows are stopped and its listings suspended. Its resales, holds, waiting-list places and staff links have ended. Sold tickets stay valid. Unblocking puts the listings back on sale; the seller resumes the shows.',
  order: 'Order',
  listing: 'Listing',
  show: 'Show',
  truncated: 'Only the first rows of each list are shown.',
  takeDown: {
    title: 'Take a listing down',
    ticket: 'Ticket ID or link',
    action: 'Take down',
    confirm: { question: 'Take this listing down for good?', consequence: 'Nobody can buy it, and its title is hidden. This cannot be undone.', yes: 'Yes, take it down', no: 'Keep the listing' },
    done: 'The listing is taken down, and its title is hidden.',
  },
  cancelShow: {
    title: 'Cancel a show',
    show: 'Show ID or link',
    action: 'Cancel and refund',
    confirm: { question: 'Cancel this show for good?', consequence: voids, yes: 'Yes, cancel it', no: 'Keep the show' },
    done: 'The show is cancelled, and its buyers are being refunded.',
  },
  takeShowDown: {
    title: 'Take a show down',
    about: 'This cancels the show, refunds its buyers and hides its text. It cannot be undone.',
    action: 'Take the show down',
    confirm: { question: 'Take this show down for good?', consequence: voids, yes: 'Yes, take it down', no: 'Keep the show' },
    done: 'The show is taken down, and its text is hidden.',
  },
  audit: {
    title: 'Audit log',
    empty: 'No actions so far.',
    actions: {
      view_order: 'Viewed order',
      view_account: 'Viewed account',
      block: 'Blocked',
      unblock: 'Unblocked',
      take_down: 'Took down',
      cancel_show: 'Cancelled show',
      take_down_show: 'Took down show',
      end_hold: 'Ended hold',
    },
  },
  mail: {
    title: 'Outgoing mail',
    transports: { smtp: 'Sent by SMTP.', folder: 'Written to a folder.', off: 'Mail is off.' },
    about: (id: string): string => `About ${id}`,
    to: (user: string): string => `To ${user}`,
    waiting: (count: number): string => `Waiting: ${formatCount(count)}.`,
    failed: (attempts: number, error: string): string => `Attempt ${attempts}: ${error}`,
  },
  failedMail: {
    title: 'Failed mail',
    outcomes: { rejected: 'Recipient refused', expired: 'Not delivered in time', suppressed: 'Held back by the limit on mail to one address' } as Record<string, string>,
    resend: 'Send again',
    queued: (mail: string): string => `Queued again: ${mail}`,
    final: 'It cannot be sent again, because its link or offer has expired.',
    more: 'Show more',
  },
};
