// The operator's books, lists and decisions.
import { QueryClientProvider } from '@tanstack/react-query';
import { render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, test } from 'vitest';
import { createQueryClient } from '@/app/boot';
import { LedgerNotices, OperatorLedger } from '@/features/ledger/OperatorLedger';
import { formatDateTime } from '@/lib/format';
import { loadOrganiserMessages } from '@/lib/language';
import type { Debt, HeldProceeds, Ledger, LedgerPayment } from '@/lib/schema';
import { config, FakeServer, newId } from '@/testing/fakeServer';
import { cellsOf, statementOf } from '@/testing/ledger';
import { answer } from '@/testing/shows';

beforeEach(loadOrganiserMessages);

const at = '2047-06-01T12:00:00.000Z';
const time = formatDateTime(new Date(at)).replace(/\s/g, ' ');
const showId = newId();
const user = userEvent.setup();
const no_books = { gateway: 0, owed: 0, held: 0, due: 0, debts: 0, advanced: 0, disputed: 0, commission: 0, gatewayCosts: 0, result: 0, accounts: [], months: [] };

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  for (const list of ['debts', 'disputes', 'held']) answer(server, `GET /api/admin/ledger/${list}`, []);
  hasLedger({});
});

function hasLedger(over: Partial<Ledger>): void {
  answer(server, 'GET /api/admin/ledger', { currency: 'usd', mode: 'live', hasUnopenedBooks: false, truncated: false, books: [{ mode: 'live', ...no_books }], ...over });
}

function open(): void {
  render(
    <QueryClientProvider client={createQueryClient({ currentUser: null, tickets: null, config: { ...config, connect: true }, serverTime: new Date().toISOString() })}>
      <LedgerNotices token="secret" />
      <OperatorLedger token="secret" />
    </QueryClientProvider>,
  );
}

const paymentOf = (): LedgerPayment => ({ orderId: newId(), paymentId: newId(), buyerId: 'ben', payeeId: 'ada', showId, title: 'Gala', total: 100, currency: 'usd', test: false, paidAt: at });
const debtOf = (over: Partial<Debt> = {}): Debt => ({ ...paymentOf(), owed: 100, payeeDebt: 95, advanced: 0, awaitsCover: true, needsReview: false, refundStatus: 'requested', ...over });
const heldOf = (over: Partial<HeldProceeds> = {}): HeldProceeds => ({ ...paymentOf(), held: 95, frozen: false, releaseAt: at, limitAt: at, nearsLimit: false, ...over });
const posted = () => server.requests('POST').map(({ path, body, headers }) => [path, body, headers.get('Authorization')]);

/** Opens the first row's form, and stops at its question. */
async function propose(action: RegExp, isForShow = false): Promise<HTMLElement> {
  await user.click((await screen.findAllByRole('button', { name: action }))[0] as HTMLElement);
  if (isForShow) await user.click(screen.getByLabelText('For all orders of this show'));
  await user.type(screen.getByLabelText('Reason'), 'Agreed{Enter}');
  expect(posted()).toEqual([]);
  return screen.getByRole('alert');
}

const agree = () => user.click(screen.getByRole('button', { name: /^Yes/ }));

test('the result is after Stripe’s fees, and test money has its own books', async () => {
  const result = { commission: 10, gatewayCosts: 3.3, result: 6.7 };
  const live = { ...no_books, ...result, gateway: 196.7, held: 190, months: [{ month: '2047-06', count: 2, sales: 200, ...result }] };
  hasLedger({ books: [{ mode: 'live', ...live }, { mode: 'test', ...no_books, commission: 500 }] });
  open();
  expect(await screen.findByRole('group', { name: 'Real money' })).toHaveTextContent('Commission$10.00Stripe’s fees$3.30Result$6.70At Stripe$196.70Held for payees$190.00');
  expect(screen.getByRole('group', { name: 'Test money' })).toHaveTextContent('Commission$500.00');
  expect(cellsOf('Real money: result by month')[1]).toEqual(['June 2047', '2', '$200.00', '$10.00', '$3.30', '$6.70']);
});

test('a restore that awaits reconciliation, and books that are not opened yet, are announced', async () => {
  hasLedger({ restoredAt: at, hasUnopenedBooks: true });
  open();
  expect(await screen.findByRole('alert')).toHaveTextContent(`Refunds and payouts wait until the shop is reconciledA backup was restored on ${time}`);
  await screen.findByText(/^Payments from before the upgrade/);
});

test('during an upgrade the ledger says why it is missing, and claims no empty lists', async () => {
  answer(server, 'GET /api/admin/ledger', {}, 503);
  open();
  await screen.findByText(/opens once every node runs the new release/);
  expect(screen.queryByText(/No order has a debt/)).not.toBeInTheDocument();
});

test('a debt is paid from the shop’s money only after a confirmation, and once although the answer is lost', async () => {
  const debt = debtOf();
  const path = `/api/admin/orders/${debt.orderId}/instructions`;
  answer(server, 'GET /api/admin/ledger/debts', [debt]);
  server.routes.set(`POST ${path}`, () => (answer(server, 'GET /api/admin/ledger/debts', []), { status: 200, body: {} }));
  server.failNext(`POST ${path}`, 'lost');
  open();
  await screen.findByText('The buyer is owed $100.00. The refund waits for the payee’s money. The payee owes $95.00.');
  expect(await propose(/^Pay from the shop’s money/)).toHaveTextContent('Pay the buyer $100.00 now?');
  await agree();
  await screen.findByText(/^No order has a debt/);
  screen.getByText('Payment was ordered for 1 order.');
  expect(posted()[0]).toEqual([path, { instruction: 'pay', reason: 'Agreed' }, 'Bearer secret']);
  expect(new Set(server.requests('POST').map(({ headers }) => headers.get('Idempotency-Key'))).size).toBe(1);
});

test.each([
  [/^Pay from/, 'pay', 'Payment was ordered for 12 orders.'],
  [/^End the review…/, 'accept', 'The review has ended for 12 orders.'],
  [/^Release early/, 'release', 'Released: 12 orders.'],
])('%s can be for a whole show', async (action, instruction, result) => {
  const path = `/api/admin/shows/${showId}/instructions`;
  answer(server, 'GET /api/admin/ledger/debts', [debtOf({ needsReview: true })]);
  answer(server, 'GET /api/admin/ledger/held', [heldOf()]);
  answer(server, `POST ${path}`, { changed: 12 });
  open();
  expect(await propose(action, true)).toHaveTextContent('this show');
  await agree();
  await screen.findByText(result);
  expect(posted()).toEqual([[path, { instruction, reason: 'Agreed' }, 'Bearer secret']]);
});

test.each([[false, 1], [true, 2]])('payment in another way (whole show: %s) is recorded for %i of the debts', async (isForShow, count) => {
  const debts = [debtOf(), debtOf({ awaitsCover: false, refundStatus: 'failed' }), debtOf({ awaitsCover: false, refundStatus: 'pending' }), debtOf({ owed: 0 }), debtOf({ showId: newId() })];
  answer(server, 'GET /api/admin/ledger/debts', debts);
  for (const { paymentId } of debts) answer(server, `POST /api/admin/payments/${paymentId}/settle`, {});
  open();
  await propose(/^Record as paid in/, isForShow);
  await agree();
  const outcome = await screen.findByText(/^Recorded as paid/);
  expect(outcome.textContent?.includes(`under way: ${debts[2]?.orderId}.`)).toBe(isForShow);
  expect(posted()).toEqual(debts.slice(0, count).map(({ paymentId, orderId }) => [`/api/admin/payments/${paymentId}/settle`, { orderId, verdict: 'refunded', note: 'Agreed' }, 'Bearer secret']));
});

test('a refund that is under way, and a debt of the payee alone, cannot be paid again', async () => {
  answer(server, 'GET /api/admin/ledger/debts', [debtOf({ awaitsCover: false, refundStatus: 'pending' }), debtOf({ owed: 0, advanced: 95, awaitsCover: false, refundStatus: 'succeeded' })]);
  open();
  await screen.findByText('The payee owes $95.00. The shop has advanced $95.00 of it.');
  expect(within(screen.getByRole('region', { name: /^Debts/ })).queryByRole('button')).not.toBeInTheDocument();
});

test('a debt is not paid while the buyer’s bank decides a dispute', async () => {
  answer(server, 'GET /api/admin/ledger/debts', [debtOf({ disputeOpen: true })]);
  open();
  await screen.findByText(/Do not pay in another way until it has/);
  expect(within(screen.getByRole('region', { name: /^Debts/ })).queryByRole('button')).not.toBeInTheDocument();
});

test('after a chargeback, a debt can only be paid in another way', async () => {
  answer(server, 'GET /api/admin/ledger/debts', [debtOf({ chargedBack: true })]);
  open();
  await screen.findByText(/The card takes no refund after a chargeback/);
  expect(within(screen.getByRole('region', { name: /^Debts/ })).getByRole('button')).toHaveAccessibleName(/another way/);
});

test('a refused decision says why, and a declined one sends nothing', async () => {
  const debt = debtOf({ owed: 0, awaitsCover: false, needsReview: true, showId: undefined });
  answer(server, 'GET /api/admin/ledger/debts', [debt]);
  answer(server, `POST /api/admin/orders/${debt.orderId}/instructions`, { errors: [{ message: 'Reconcile first' }] }, 409);
  open();
  await screen.findByText(/^Under review/);
  await propose(/^End the review…/);
  expect(screen.queryByRole('checkbox')).not.toBeInTheDocument();
  await user.click(screen.getByRole('button', { name: 'Leave it as it is' }));
  expect(posted()).toEqual([]);
  await user.click(screen.getByRole('button', { name: 'End the review' }));
  await agree();
  await screen.findByText('Reconcile first');
});

test('disputes have their deadlines, page by page', async () => {
  const dispute = { ...paymentOf(), id: 'du_1', status: 'open', amount: 100, reason: 'product_not_received', answerBy: at };
  server.routes.set('GET /api/admin/ledger/disputes', ({ query }) =>
    query.has('after') ? { status: 200, body: [{ ...dispute, id: 'du_2', status: 'inquiry', answerBy: undefined }] } : { status: 200, body: [dispute], headers: { Link: '</api/admin/ledger/disputes?after=1>; rel="next"' } },
  );
  open();
  await user.click(await screen.findByRole('button', { name: 'Show more' }));
  await screen.findByText(/^Inquiry over \$100\.00/);
  screen.getByText(/^Dispute over \$100\.00 \(product not received\)/);
  screen.getByText(`Answer by ${time}.`);
});

test('held money that nears the limit is pointed out, and only what awaits its time can be released', async () => {
  answer(server, 'GET /api/admin/ledger/held', [heldOf({ nearsLimit: true }), heldOf({ releaseAt: undefined, frozen: true })]);
  open();
  for (const text of ['Held proceeds near the holding limit', `It reaches the holding limit on ${time}.`, '$95.00 is held. A dispute holds money back.']) await screen.findByText(text);
  expect(screen.getAllByRole('button', { name: /^Release early/ })).toHaveLength(1);
  expect(await propose(/^Release early/)).toHaveTextContent('Release $95.00 now?');
});

test('payouts run after a confirmation', async () => {
  answer(server, 'POST /api/admin/payouts', undefined, 204);
  open();
  await user.click(await screen.findByRole('button', { name: 'Run payouts now' }));
  expect(posted()).toEqual([]);
  await agree();
  await screen.findByText('The payout run has finished.');
  expect(posted()).toEqual([['/api/admin/payouts', undefined, 'Bearer secret']]);
});

test('the operator reads a seller’s statements', async () => {
  const sellerId = newId();
  answer(server, `GET /api/admin/accounts/${sellerId}/statements`, { live: [statementOf('2047-06', { count: 1, sales: 100, fees: 5, net: 95 })], test: [] });
  open();
  await user.click(await screen.findByLabelText('Seller’s user ID'));
  await user.paste(sellerId);
  await user.keyboard('{Enter}');
  await screen.findByText('June 2047');
  expect(cellsOf('Real money: statements')[1]).toEqual(['June 2047', '1', '$100.00', '$5.00', '$0.00', '$95.00']);
});

test('a statement with too many columns for the page goes on in a second table', async () => {
  const sellerId = newId();
  const month = statementOf('2047-06', { count: 1, sales: 100, fees: 5, disputes: 20, owed: 10, covered: 15, net: 80, paid: 70, boxOffice: 44 });
  answer(server, `GET /api/admin/accounts/${sellerId}/statements`, { live: [month], test: [] });
  open();
  await user.click(await screen.findByLabelText('Seller’s user ID'));
  await user.paste(sellerId);
  await user.keyboard('{Enter}');
  await screen.findByRole('region', { name: 'Real money: statements' });
  expect(cellsOf('Real money: statements')[1]).toEqual(['June 2047', '1', '$100.00', '$5.00', '$0.00', '$20.00', '$10.00', '$15.00', '$80.00']);
  expect(cellsOf('Real money: statements, continued')).toEqual([['Month', 'Paid out', 'Taken at the box office'], ['June 2047', '$70.00', '$44.00']]);
});

test('a stranded ticket is refunded by itself, or its claim is ended', async () => {
  const stranded = { ...paymentOf(), ticketId: newId(), holderId: 'cleo', since: at };
  const [refunds, instructions] = [`/api/orders/${stranded.orderId}/refunds`, `/api/admin/orders/${stranded.orderId}/instructions`];
  answer(server, 'GET /api/admin/ledger/stranded', [stranded]);
  for (const path of [refunds, instructions]) answer(server, `POST ${path}`, {});
  open();
  expect(await propose(/^The holder has it/)).toHaveTextContent('without a refund');
  await agree();
  await screen.findByText('The claim has ended.');
  for (const name of [/^Refund…/, 'Refund the ticket', /^Yes/]) await user.click(screen.getByRole('button', { name }));
  await screen.findByText('The refund has been requested.');
  expect(posted()).toEqual([
    [instructions, { instruction: 'accept', reason: 'Agreed' }, 'Bearer secret'],
    [refunds, { ticketIds: [stranded.ticketId] }, 'Bearer secret'],
  ]);
});
