// Tax, booking fees and hidden categories, for buyers and in the seller's form.
import { screen, waitFor, within } from '@testing-library/react';
import { beforeEach, expect, test, vi } from 'vitest';
import { FakeServer } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';
import { addShow, addTaxedShow, answer, taxed } from '@/testing/shows';

// The list of seats offers the same choice without a canvas.
vi.mock('@/features/shows/map/SeatMap', () => ({ SeatMap: () => null }));

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
});

const button = (name: string | RegExp) => screen.findByRole('button', { name });
const for_members = [taxed.stalls, taxed.circle, taxed.house];

test('the list and the total include the fee', async () => {
  const show = addShow(server, { taxRate: 7, bookingFee: 1.5, categories: [{ name: 'Floor', price: 20, totalPrice: 21.5, capacity: 9, available: 9 }] });
  answer(server, 'GET /api/shows', [show]);
  const { user } = openPage('/shows', server);
  await screen.findByText('from $21.50');
  screen.getByText('Prices include 7% VAT and a $1.50 booking fee.');
  await user.click(screen.getByRole('link', { name: 'Gala' }));
  await user.dblClick(await button('One more: Floor'));
  await button('Reserve 2 tickets for $43.00');
});

test.each([['the public', [taxed.stalls, taxed.circle]], ['a member', for_members]])('a hidden category is not for sale to %s, and the one after it keeps its price and count', async (_who, categories) => {
  const { user } = openPage(`/shows/${addTaxedShow(server, { categories }).id}`, server);
  await screen.findByText('Prices include 7% VAT and a $1.61 booking fee.');
  await waitFor(() => expect(screen.getByText('Circle · $23.01').closest('li')).toHaveTextContent('1 left'));
  await user.click(await screen.findByText('Choose from a list of seats'));
  await user.click(await screen.findByLabelText(/Seat 3: not for sale/i));
  await user.click(screen.getByLabelText(/Seat 5: Circle/i));
  await button('Reserve 1 ticket for $23.01');
  expect(screen.queryByText(/House/)).not.toBeInTheDocument();
});

test('a public category sells the seats of a hidden one that it shares', async () => {
  const { user } = openPage(`/shows/${addTaxedShow(server, { categories: [taxed.stalls, { ...taxed.circle, name: 'Child', sharesWith: 'House' }] }).id}`, server);
  await user.click(await screen.findByText('Choose from a list of seats'));
  await user.click(await screen.findByLabelText(/Seat 3: Child/i));
  await button('Reserve 1 ticket for $23.01');
});

test('a resale names its category by number, not by position', async () => {
  server.addTicket({ showId: addTaxedShow(server).id, status: 'on_resale', categoryIndex: 2 });
  openPage('/', server);
  await screen.findByText(/Town Hall · Circle$/);
});

test('the seller sees what buyers pay, and an edit keeps the order of the categories and what is hidden', async () => {
  const show = addTaxedShow(server, { status: 'draft', seats: 0, categories: for_members });
  answer(server, `PUT /api/shows/${show.id}`, show);
  const { user } = openPage(`/shows/${show.id}/manage?tab=prices`, server);
  const rows = within(await screen.findByRole('region', { name: 'What buyers pay' })).getAllByRole('row');
  expect(rows.slice(1).map((row) => row.textContent)).toEqual(['Stalls $30.00$33.71', 'House Hidden$10.00$12.31', 'Circle $20.00$23.01']);
  expect(screen.getByLabelText('Tax rate')).toHaveValue('7');
  expect(screen.getByLabelText('The tax is')).toHaveValue('added');
  await user.click(within(screen.getByRole('group', { name: 'Category 3' })).getByLabelText('Hidden'));
  await user.clear(screen.getByLabelText('Booking fee'));
  await user.click(await button('Save changes'));
  await screen.findByText('Saved.');
  const sent = (name: string, price: string, hidden: boolean) => ({ name, price, hidden, capacity: null, sharesWith: '' });
  expect(server.requests('PUT')[0]?.body).toEqual({ bookingFee: '', categories: [sent('Stalls', '30.00', false), sent('House', '10.00', true), sent('Circle', '20.00', true)] });
});

test.each(['show', 'production'])('a new %s has tax and fee, and a refused rate stays in its field', async (kind) => {
  answer(server, `POST /api/${kind}s`, { errors: [{ code: 'invalid_invoice_details', message: 'Enter the invoice details first', field: 'taxRate' }] }, 400);
  const { user } = openPage(`/${kind}s/new`, server);
  const rate = await screen.findByLabelText('Tax rate');
  await user.type(rate, '7,5');
  await user.type(screen.getByLabelText('Booking fee'), '1,5');
  await user.selectOptions(screen.getByLabelText('The fee is'), 'Included in the price');
  await user.click(await button('Create draft'));
  await waitFor(() => expect(rate).toHaveAccessibleDescription(/Enter the invoice details first/));
  expect(rate).toHaveValue('7,5');
  expect(rate).toHaveFocus();
  expect(screen.getByRole('link', { name: /invoice details/ })).toHaveAttribute('href', '/invoices');
  expect(server.requests(`POST /api/${kind}s`)[0]?.body).toMatchObject({ taxRate: '7,5', bookingFee: '1.50', feeIncluded: true });
});
