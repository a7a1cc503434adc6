import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, test, vi } from 'vitest';
import { ApiError } from '@/lib/api';
import { loadOrganiserMessages } from '@/lib/language';
import { FakeServer } from '@/testing/fakeServer';
import { answer, taxed } from '@/testing/shows';
import type { SeatColumns, SeatPreview, Show } from '../api';
import { SeatImport } from './SeatImport';
import { upload } from './upload';

beforeEach(loadOrganiserMessages);

vi.mock('./upload', () => ({ upload: vi.fn(), isPlan: () => Promise.resolve(false) }));
vi.mock('../map/SeatMap', () => ({ SeatMap: () => null }));
vi.mock('@/lib/session', () => ({ useCurrency: () => ({ code: 'usd', decimals: 2 }) }));

const show = { id: 's', status: 'draft', version: 1, seats: 0, categories: [] } as unknown as Show;
const plan = { firstTicketId: '0'.repeat(24), categories: ['Stalls'], sections: [''], rows: [] };
const columns: SeatColumns = { titles: ['Row', 'Ref', 'Price', 'Note'], used: { row: 'Row', price: 'Price' }, ignored: ['Ref', 'Note'], ignoredCount: 2 };
const preview: SeatPreview = { seats: 9, categories: [{ name: 'Stalls', seats: 9, price: 5 }], warnings: [], warningCount: 0, plan };

async function choose(answer: (query: URLSearchParams) => unknown, into = show) {
  vi.mocked(upload).mockImplementation((path) => Promise.resolve(new URLSearchParams(path.split('?')[1])).then(answer));
  render(
    <QueryClientProvider client={new QueryClient()}>
      <SeatImport show={into} />
    </QueryClientProvider>,
  );
  await userEvent.upload(screen.getByLabelText(/CSV file/), new File(['x'], 'seats.csv'));
}

const press = async (name: string) => userEvent.click((await screen.findAllByRole('button', { name }))[0] as HTMLElement);
const lastPath = () => vi.mocked(upload).mock.lastCall?.[0];

test('the columns of a refused file can be mapped, and the import uses the mapping', async () => {
  await choose((query) => {
    if (query.has('columnsOnly')) return columns;
    if (!query.has('seatColumn')) throw new ApiError(400, [{ message: 'Line 1: the header has no column seat' }], 0);
    return query.has('preview') ? { ...preview, columns: { ...columns, ignored: ['Note'], ignoredCount: 3 } } : show;
  });
  await screen.findByText(/no column seat/);
  await userEvent.selectOptions(screen.getByLabelText('Seat column'), 'Ref');
  await screen.findByText('Ignored: Note and 2 more.');
  await press('Import 9 seats');
  expect(lastPath()).toBe('/api/shows/s/seats?rowColumn=Row&priceColumn=Price&seatColumn=Ref');
});

test('aisles are added singly or all at once, and can be removed', async () => {
  await choose((query) => {
    const warnings = [3, 6].filter((id) => !['all', `${id}`].includes(query.get('aisles') ?? '')).map((id) => ({ id, section: '', row: 'A', seats: [`${id}`, `${id + 2}`] }));
    return query.has('preview') ? { ...preview, warnings, warningCount: warnings.length } : show;
  });
  await press('Add an aisle');
  await screen.findByText('The seat numbers suggest 1 missing aisle');
  expect(lastPath()).toBe('/api/shows/s/seats?preview=true&aisles=3');
  await press('Remove the added aisles');
  await press('Add all 2 aisles');
  await vi.waitFor(() => expect(screen.queryByText('Row A: seats 6 and 8 will be sold as neighbours')).toBeNull());
  await press('Import 9 seats');
  expect(lastPath()).toBe('/api/shows/s/seats?aisles=all');
});

test('a file without categories is imported once the seller has seen its ignored columns', async () => {
  const plain = { ...columns, used: { row: 'Row', seat: 'Ref' }, ignored: ['Note'], ignoredCount: 1 };
  await choose((query) => (query.has('preview') ? { ...preview, columns: plain } : show));
  await screen.findByText('Ignored: Note.');
  await press('Import 9 seats');
  expect(lastPath()).toBe('/api/shows/s/seats?categoryColumn=');
});

test('only a price that is missing has a field', async () => {
  await choose(() => ({ ...preview, categories: [...preview.categories, { name: 'Box', seats: 2 }] }));
  await screen.findByLabelText('Price of Box');
  screen.getByText('$5.00');
  expect(screen.queryByLabelText('Price of Stalls')).not.toBeInTheDocument();
});

test('a price that cannot be read is marked at its field', async () => {
  await choose(() => ({ ...preview, categories: ['Box', 'Circle', 'Gallery'].map((name) => ({ name, seats: 3 })) }));
  await userEvent.type(await screen.findByLabelText('Price of Box'), '50');
  const circle = screen.getByLabelText('Price of Circle');
  await userEvent.type(circle, 'abc');
  await press('Import 9 seats');
  await expect.poll(() => circle).toHaveFocus();
  expect(circle).toHaveAccessibleDescription(/Enter a price for Circle/);
  expect(screen.getByLabelText('Price of Gallery')).toBeInvalid();
  expect(screen.getByLabelText('Price of Box')).toBeValid();
  expect(screen.queryByRole('alert')).toBeNull();
  expect(lastPath()).toContain('preview');
});

test('pricing a new category keeps the order of the others, and what is hidden', async () => {
  const server = new FakeServer();
  answer(server, 'PUT /api/shows/s', show);
  const found = { ...preview, categories: [{ name: 'Box', seats: 9 }] };
  await choose((query) => (query.has('preview') ? found : show), { ...show, categories: [taxed.stalls, taxed.circle, taxed.house] });
  await userEvent.type(await screen.findByLabelText('Price of Box'), '50{Enter}');
  await vi.waitFor(() => expect(lastPath()).not.toContain('preview'));
  expect(server.requests('PUT')[0]?.body).toEqual({ categories: [taxed.stalls, taxed.house, taxed.circle, { name: 'Box', price: '50.00' }] });
});
