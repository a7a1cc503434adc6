import { formatCount } from '@/lib/format';

export const words = {
  title: 'Unpaid holds',
  none: 'Nobody holds places without having paid.',
  hold: (count: number, until: string): string => `${formatCount(count)} ${count === 1 ? 'place' : 'places'} until ${until}`,
  parties: (order: string, user: string): string => `Order ${order} · Buyer ${user}`,
  open: 'End the hold…',
  openFor: (order: string): string => `End the hold of order ${order}`,
  about: 'The unpaid order is cancelled, its places are released, and the buyer is told.',
  submit: 'Cancel this order',
  done: 'The hold has ended.',
  more: 'Show more',
  operator: {
    show: 'Show ID or link',
    list: 'List the holds',
    order: 'ID or link of an unpaid order',
    end: 'End the hold',
    reason: 'Reason',
    reasonHint: 'Kept in the audit log.',
  },
};
