// The operator's tools for shows, holds and failed mail.
import { QueryClientProvider } from '@tanstack/react-query';
import { render, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, test } from 'vitest';
import { createQueryClient } from '@/app/boot';
import { HoldList } from '@/features/holds/Holds';
import { Moderation } from '@/features/moderation/Moderation';
import { Outbox } from '@/features/moderation/Outbox';
import { loadOrganiserMessages } from '@/lib/language';
import { FakeServer, newId } from '@/testing/fakeServer';
import { answer } from '@/testing/shows';

beforeEach(loadOrganiserMessages);

const at = '2047-06-01T12:00:00.000Z';
const user = userEvent.setup();

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  answer(server, 'GET /api/admin/audit', []);
});

function open(): void {
  render(
    <QueryClientProvider client={createQueryClient(null)}>
      <Moderation tools={{ token: 'secret', reservations: (id) => <HoldList showId={id} bearer="secret" />, statements: () => null }} />
      <Outbox token="secret" />
    </QueryClientProvider>,
  );
}

async function submit(name: string, ...values: string[]): Promise<void> {
  const form = within(await screen.findByRole('form', { name }));
  for (const [i, field] of form.getAllByRole('textbox').entries()) {
    await user.click(field);
    await user.paste(values[i]);
  }
  await user.click(form.getByRole('button'));
}

const gala = (id: string) => ({ id, title: 'Gala', venue: 'Town Hall', status: 'on_sale', startsAtUtc: at });
const press = async (name: RegExp) => user.click(await screen.findByRole('button', { name }));

async function find(text: string): Promise<void> {
  await user.click(screen.getByLabelText('Title or link'));
  await user.paste(text);
  await user.keyboard('{Enter}');
}

const deletions = () => server.requests('DELETE').map(({ path, body, headers }) => [path, body, headers.get('Authorization')]);

test('a show is taken down by its link after a confirmation, and the audit log names the new actions', async () => {
  const id = newId();
  answer(server, `DELETE /api/admin/shows/${id}`, undefined, 204);
  answer(server, 'GET /api/admin/audit', ['take_down_show', 'end_hold'].map((action) => ({ id: action, action, at, target: id, reason: 'fraud' })));
  answer(server, `GET /api/shows/${id}`, gala(id));
  open();
  await find(`https://tickets.example/shows/${id}`);
  await press(/^Take the show down…/);
  await submit('Take the show down', 'fraud');
  await user.click(screen.getByRole('button', { name: 'Keep the show' }));
  await user.dblClick(screen.getByRole('button', { name: 'Take the show down' }));
  expect(deletions()).toEqual([]);
  await user.click(screen.getByRole('button', { name: 'Yes, take it down' }));
  await screen.findByText('The show is taken down, and its text is hidden.');
  expect(deletions()).toEqual([[`/api/admin/shows/${id}`, { reason: 'fraud' }, 'Bearer secret']]);
  screen.getByText('Took down show: fraud');
  screen.getByText('Ended reservation: fraud');
});

test('a hold is ended with a reason, from the show’s list or its buyer’s', async () => {
  const [show, listed, other] = [newId(), newId(), newId()];
  answer(server, `GET /api/shows/${show}/holds`, [{ orderId: listed, userId: 'ben', quantity: 1, expiresAt: at }]);
  for (const id of [listed, other]) answer(server, `DELETE /api/orders/${id}/hold`, undefined, 204);
  answer(server, 'GET /api/shows', [gala(show)]);
  answer(server, 'POST /api/admin/lookups', { orders: [{ id: other, status: 'created', ticket: { title: 'Gala' } }], listings: [], shows: [] });
  open();
  await find('gala');
  await press(/^Unpaid reservations/);
  await user.click(await screen.findByRole('button', { name: `End the reservation of order ${listed}` }));
  await submit('Cancel this order', 'hoarding');
  await submit('Look up', 'ben@example.com', 'hoarding');
  await press(new RegExp(`^End the reservation… ${other}`));
  await submit('End the reservation', 'hoarding');
  expect(deletions()).toHaveLength(1);
  await user.click(screen.getByRole('button', { name: 'Yes, end it' }));
  await screen.findByText('The reservation has ended.');
  expect(deletions()).toEqual([listed, other].map((id) => [`/api/orders/${id}/hold`, { reason: 'hoarding' }, 'Bearer secret']));
});

test('failed mail shows the reply, and is sent again unless it has expired', async () => {
  const mail = { id: newId(), kind: 'confirmation', about: newId(), title: 'Gala', userId: 'ben', queuedAt: at, failedAt: at, attempts: 9, outcome: 'expired', error: '554 quota used up', canResend: true };
  const stale = { ...mail, id: newId(), kind: 'reset_password', about: undefined, title: undefined, error: '550 unknown', canResend: false };
  answer(server, 'GET /api/admin/mail', { transport: 'smtp', waiting: 0, next: [], failed: [mail, stale] });
  answer(server, 'GET /api/admin/mail/failed', [mail, stale]);
  server.routes.set(`POST /api/admin/mail/${mail.id}/resend`, () => (answer(server, 'GET /api/admin/mail/failed', [stale]), { status: 204 }));
  open();
  expect((await screen.findByText(/554 quota used up/)).closest('li')).toHaveTextContent(new RegExp(`Gala.*About ${mail.about}`));
  answer(server, 'GET /api/admin/mail', { transport: 'smtp', waiting: 1, next: [], failed: [] });
  await user.click(screen.getByRole('button', { name: 'Send again' }));
  await waitFor(() => expect(screen.queryByText(/554 quota used up/)).not.toBeInTheDocument());
  await screen.findByText('Queued again: confirmation · Gala');
  screen.getByText(/It cannot be sent again/);
});
