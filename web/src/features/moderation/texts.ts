import { formatCount } from '@/lib/format';

export const words = {
  reason: 'Reason',
  reasonHint: 'Kept in the audit log.',
  invalidId: 'Enter the 24 characters of the ID, or paste its link.',
  lookUp: { title: 'Accounts and orders', query: 'Address, or ID of a user or an order', action: 'Look up' },
  standing: { closed: 'Closed', blocked: 'Blocked', active: 'Active' },
  block: 'Block account',
  unblock: 'Unblock account',
  stillOnSale: 'Its listings and shows stay on sale until you take them down or cancel them below. Its staff links still admit ticket holders.',
  order: 'Order',
  listing: 'Listing',
  show: 'Show',
  truncated: 'Only the first rows of each list are shown.',
  takeDown: {
    title: 'Take a listing down',
    ticket: 'Ticket ID or link',
    action: 'Take down',
    done: 'The listing is taken down, and its title is hidden.',
  },
  cancelShow: {
    title: 'Cancel a show',
    show: 'Show ID or link',
    action: 'Cancel and refund',
    done: 'The show is cancelled, and its buyers are being refunded.',
  },
  audit: {
    title: 'Audit log',
    empty: 'No actions so far.',
    actions: { view_order: 'Viewed order', view_account: 'Viewed account', block: 'Blocked', unblock: 'Unblocked', take_down: 'Took down', cancel_show: 'Cancelled show' },
  },
  mail: {
    title: 'Outgoing mail',
    transports: { smtp: 'Sent by SMTP.', folder: 'Written to a folder.', off: 'Mail is off.' },
    waiting: (count: number): string => `Waiting: ${formatCount(count)}.`,
    failed: (attempts: number, error: string): string => `Attempt ${attempts}: ${error}`,
  },
};
