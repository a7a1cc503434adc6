import { expect, test } from 'vitest';
import type { Order } from '@/lib/schema';
import { lossOf } from './summary';

test.each([['resold', 'Resold'], ['void', 'These tickets are no longer valid']])('an order with a resold ticket and a %s one is headed "%s"', (status, title) => {
  const order = { ticketStatus: 'resold', tickets: [{ status: 'resold' }, { status }] } as Order;
  expect(lossOf(order).title).toBe(title);
});
