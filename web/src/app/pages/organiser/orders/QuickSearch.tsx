// Finds an order from the overview. A single result opens at once, and others go to the table.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { errorEntries } from '@/lib/api';
import { navigate } from '@/lib/router';
import { type Found, type Search, searchQuery, useSellersDesk } from './desk';
import css from './orders.module.css';

export function QuickSearch(): ReactNode {
  const desk = useSellersDesk();
  const client = useQueryClient();
  const [text, setText] = useState('');
  const find = useMutation({
    mutationFn: (search: Search) =>
      client.fetchQuery({ ...searchQuery(desk, search), staleTime: 0 }),
  });
  const onSuccess = ([first, second]: Found[], search: Search): void =>
    first && !second
      ? navigate(desk.page(first.orderId))
      : navigate(desk.table(), { state: { search } });
  const submit = (): void =>
    text.trim() ? find.mutate({ text: text.trim() }, { onSuccess }) : navigate(desk.table());
  return (
    <div className={css.quick}>
      <Form label={t`Find an order`} error={find.error} onSubmit={submit}>
        <div className={css.search}>
          <Field
            type="search"
            label={t`Find an order`}
            placeholder={t`Name, e-mail or number`}
            dir="auto"
            autoComplete="off"
            value={text}
            errors={find.error ? errorEntries(find.error).map(({ message }) => message) : []}
            onChange={({ target }) => setText(target.value)}
          />
          <Button type="submit" busy={find.isPending}>{t`Search`}</Button>
        </div>
      </Form>
    </div>
  );
}
