// The invoice details, the tax report and the list of documents.
import { fireEvent, screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { monthOf } from '@/lib/zones';
import { bodiesOf, invoiceOf, refuseNext, venueFor } from '@/testing/office';
import { answer } from '@/testing/shows';

const button = (name: string) => screen.findByRole('button', { name });
const path = '/api/seller/invoice-details';
const empty = { name: '', address: '', taxId: '', prefix: '', note: '', timeZone: 'UTC' };
const details = { ...empty, name: 'Town Theatre Ltd', address: '1 High St', timeZone: 'Europe/Berlin', effectiveTimeZone: 'Europe/Berlin' };
const no_report = { timeZone: 'Europe/Berlin', pending: false, live: [], test: [] };

test('a month ends on its last day', () => {
  expect([monthOf('2028-02-10'), monthOf('2026-12-31')]).toEqual([{ from: '2028-02-01', to: '2028-02-29' }, { from: '2026-12-01', to: '2026-12-31' }]);
});

test('the details keep what was typed when they are refused, and the report appears once they are saved', async () => {
  const { server, open } = venueFor('manager');
  answer(server, `GET ${path}`, empty);
  answer(server, `PUT ${path}`, details);
  answer(server, 'GET /api/seller/tax-report', no_report);
  const { user } = open('/invoices');
  await user.type(await screen.findByLabelText('Legal name'), details.name);
  refuseNext(server, `PUT ${path}`, { code: 'invalid_invoice_details', field: 'address', message: 'The address is required' });
  await user.click(await button('Save the invoice details'));
  await expect.poll(() => screen.getByLabelText('Postal address')).toHaveFocus();
  await user.keyboard(details.address);
  answer(server, `GET ${path}`, details);
  await user.click(await button('Save the invoice details'));
  await screen.findByText('No invoice or credit note was issued in this period.');
  expect(bodiesOf(server, `PUT ${path}`)[1]).toMatchObject({ name: details.name, address: details.address });
});

test('the report sums up its rates, the documents come in pages, and the export names the organisation', async () => {
  const { server, theatre, open } = venueFor('manager');
  const rates = [{ taxRate: 7, net: 100, tax: 7, total: 107, invoices: 2, creditNotes: 1 }, { taxRate: 8.875, net: 10, tax: 0.89, total: 10.89, invoices: 1, creditNotes: 0 }];
  const credit = invoiceOf({ number: 'T-2', kind: 'credit_note', corrects: 'T-1' });
  answer(server, `GET ${path}`, details);
  answer(server, 'GET /api/seller/tax-report', { ...no_report, live: rates });
  answer(server, 'GET /api/seller/invoices.csv', 'number');
  server.routes.set('GET /api/seller/invoices', ({ query }) => (query.has('after') ? { status: 200, body: [credit] } : { status: 200, body: [invoiceOf()], headers: { Link: '</api/seller/invoices?after=1>; rel="next"' } }));
  URL.createObjectURL = () => 'blob:export';
  const saved = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  const { user } = open('/invoices');
  const report = within(await screen.findByRole('region', { name: 'Tax report: Real money' }));
  expect(report.getAllByRole('row').slice(2).map(({ textContent }) => textContent)).toEqual(['8.875%$10.00$0.89$10.8910', 'All rates$110.00$7.89$117.89']);
  await user.click(await button('Show more'));
  expect(await screen.findByRole('row', { name: /T-2/ })).toHaveTextContent('Jun 2, 2026Credit note for T-1'); // the day in Berlin
  expect(screen.getByRole('row', { name: /T-2/ }).children[1]).toHaveTextContent('$22.00'); // where a phone shows it
  expect(screen.getByRole('link', { name: 'T-2' })).toHaveAttribute('href', credit.url);
  await user.click(await button('Export CSV'));
  await expect.poll(() => saved).toHaveBeenCalledOnce();
  expect(server.requests('GET /api/seller/invoices.csv')[0]?.headers.get('Usher-Organisation')).toBe(theatre.id);
  saved.mockRestore();

  refuseNext(server, 'GET /api/seller/tax-report', { code: 'invalid_parameter', field: 'to', message: 'A report covers 1 to 366 days' });
  fireEvent.change(screen.getByLabelText('Last day'), { target: { value: '2000-01-01' } });
  await user.click(await button('Show the report'));
  await expect.poll(() => screen.getByLabelText('Last day')).toHaveAccessibleDescription('A report covers 1 to 366 days');
});
