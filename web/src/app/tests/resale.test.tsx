// What the public sees of a resale that a buyer has reserved and its holder has withdrawn.
import { screen } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import type { Ticket } from '@/lib/schema';
import { FakeServer, newId } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';

let server: FakeServer;
let ticket: Ticket;
const holders = newId();

beforeEach(() => {
  server = new FakeServer();
  ticket = server.addTicket();
  server.change(ticket, { orderId: holders }, 'reserved');
  server.change(ticket, {}, 'sold');
  for (let i = 0; i < 20; ++i) server.change(ticket, {}, 'updated');
  server.change(ticket, { orderId: undefined, status: 'on_resale' }, 'on_resale');
  server.change(ticket, { orderId: newId() }, 'reserved');
  server.change(ticket, {}, 'updated'); // the holder withdraws it
});

test('it is on hold until the hold ends', async () => {
  openPage(`/tickets/${ticket.id}`, server);
  await screen.findByText(/unless its holder has withdrawn it/);
  expect(screen.getByRole('article')).toHaveTextContent('Reserved');
});

test('after the hold it stays with its holder, and was never back for sale', async () => {
  server.change(ticket, { orderId: undefined }, 'released');
  server.change(ticket, { orderId: holders, status: undefined }, 'updated');
  openPage(`/tickets/${ticket.id}`, server);
  await screen.findByText('The ticket stays with its holder.');
  expect(screen.getByRole('article')).toHaveTextContent('Not for sale');
  await screen.findByText('Resale ended without a sale');
  screen.getByText('The reservation ended');
  expect(screen.queryByText('Back for sale')).not.toBeInTheDocument();
});

test('it is sold if the buyer pays in time', async () => {
  server.change(ticket, { status: undefined }, 'sold');
  openPage(`/tickets/${ticket.id}`, server);
  await screen.findByText('This ticket is sold');
});
