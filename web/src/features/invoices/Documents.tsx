// The invoices and credit notes of a period, and their export.
import { t } from '@lingui/core/macro';
import { useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { FileLink } from '@/components/FileLink';
import { Loading, NextPage } from '@/components/Loading';
import { ErrorNotice } from '@/components/Notice';
import { Section } from '@/components/Page';
import type { Period } from '@/components/PeriodForm';
import { Table } from '@/components/Table';
import { csvSeparator, download } from '@/lib/download';
import { isolated, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { rowsIn, type Schemas, useOwnPages } from '@/lib/office';
import { percentText } from '@/lib/percent';
import { useSeller } from '@/lib/seller';
import { useCurrency, useCurrentUser } from '@/lib/session';
import { dayText, localDay } from '@/lib/zones';

type Invoice = Schemas['Invoice'];

const documents_per_page = 50;

function kindOf({ kind, corrects = '', test }: Invoice): string {
  const name = kind === 'invoice' ? t`Invoice` : t`Credit note for ${{ number: corrects }}`;
  return test ? t`${{ kind: name }} (test)` : name;
}

/** The list is read again when `count`, the tax report's number of documents, changes. */
export function Documents({ period, timeZone, count }: { period: Period; timeZone: string; count: number }): ReactNode {
  const currency = useCurrency();
  const userId = useCurrentUser()?.id ?? null;
  const { organisation } = useSeller();
  const query = new URLSearchParams({ ...period, timeZone }).toString();
  const list = useOwnPages<Invoice>([...keys.orders, 'invoices', count], `/api/seller/invoices?${query}&limit=${documents_per_page}`);
  const save = useMutation({ mutationFn: () => download(`/api/seller/invoices.csv?${query}&separator=${csvSeparator()}`, `invoices-${period.from}-${period.to}.csv`, userId, organisation) });
  // The total comes early, because a phone shows only the first columns.
  const rows = rowsIn(list).map((invoice) => [
    <FileLink key={invoice.url} href={invoice.url}>
      <bdi>{invoice.number}</bdi>
    </FileLink>,
    money(invoice.total, currency),
    dayText(localDay(new Date(invoice.issuedAt), timeZone)),
    kindOf(invoice),
    isolated(invoice.buyerName),
    (invoice.rates ?? [invoice]).flatMap(({ taxRate }) => (taxRate === null ? [] : percentText(taxRate))).join(', '),
    ...[invoice.net, invoice.tax].map((amount) => money(amount, currency)),
  ]);
  return (
    <Section title={t`Invoices and credit notes`} beside={<Button busy={save.isPending} onClick={() => save.mutate()}>{t`Export CSV`}</Button>}>
      <ErrorNotice error={save.error} />
      {list.data ? <Table label={t`Documents of the period`} head={[t`Number`, t`Total`, t`Date`, t`Kind`, t`Buyer`, t`Tax rate`, t`Net`, t`Tax`]} rows={rows} /> : <Loading query={list} />}
      <NextPage list={list} />
    </Section>
  );
}
