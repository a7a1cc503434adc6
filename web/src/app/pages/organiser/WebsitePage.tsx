// The sites that may show the organisation's programme, and the snippet that does it.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Form } from '@/components/Form';
import { Loading, NextPage } from '@/components/Loading';
import { ErrorNotice, fieldErrors, Notice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Page, PageHead, Section } from '@/components/Page';
import { Select } from '@/components/Select';
import { TextArea } from '@/components/TextArea';
import { type Show, showKey } from '@/features/shows/api';
import { cardIdOf, cardsOf } from '@/features/shows/cards';
import { command } from '@/lib/api';
import { embed_path } from '@/lib/embedded';
import { isolated } from '@/lib/format';
import { keys, programme_path } from '@/lib/keys';
import { rowsIn, type Schemas, useOwn, useOwnPages } from '@/lib/office';
import { useSeller } from '@/lib/seller';
import { Permitted } from './Permitted';

type Sites = Schemas['Sites'];

const sites_path = '/api/seller/sites';
const sites_key = showKey('sites');

export function WebsitePage(): ReactNode {
  return (
    <Permitted to="edit">
      <Page title={t`Your website`}>
        <PageHead
          title={t`Your website`}
          lead={t`Show your programme on your own site. Buyers choose their tickets there, and pay in the shop.`}
        />
        <Section title={t`1. Name your site`}>
          <StoredSites />
        </Section>
        <Section title={t`2. Copy the snippet`}>
          <Snippet />
        </Section>
      </Page>
    </Permitted>
  );
}

function StoredSites(): ReactNode {
  const query = useOwn<Sites>(sites_key, sites_path);
  return query.data ? <SitesForm stored={query.data} /> : <Loading query={query} />;
}

function SitesForm({ stored }: { stored: Sites }): ReactNode {
  const client = useQueryClient();
  const { organisation } = useSeller();
  const [text, setText] = useState(stored.origins.join('\n'));
  const save = useMutation({
    mutationFn: (origins: string[]) =>
      command<Sites>('PUT', sites_path, { body: { origins }, organisation }),
    onSuccess: ({ origins }) => {
      setText(origins.join('\n'));
      void client.invalidateQueries({ queryKey: sites_key });
    },
  });
  const sent = save.variables ?? [];
  const fields = sent.map((_, i) => `origins[${i}]`);
  const errors = fields.flatMap((field, i) =>
    fieldErrors(save.error, field).map((message) => `${sent[i]}: ${message}.`),
  );
  return (
    <div className={css.narrow}>
      <Form
        label={t`Save the sites`}
        error={save.error}
        onSubmit={() => save.mutate(text.split(/[\s,]+/).filter(Boolean))}
      >
        <TextArea
          label={t`Addresses of your sites`}
          hint={t`One on each line, such as https://www.example.org. With and without www are two addresses. No other site can show the snippet.`}
          value={text}
          errors={[...errors, ...fieldErrors(save.error, 'origins')]}
          onChange={({ target }) => setText(target.value)}
        />
        <ErrorNotice error={save.error} fields={[...fields, 'origins']} />
        {save.data?.origins.join('\n') === text && (
          <Notice tone="good">{t`The sites are saved.`}</Notice>
        )}
        <div>
          <Button type="submit" look="primary" busy={save.isPending}>{t`Save the sites`}</Button>
        </div>
      </Form>
    </div>
  );
}

function Snippet(): ReactNode {
  const { id } = useSeller();
  const list = useOwnPages<Show>(keys.shows, `${programme_path}&seller=${id}`);
  const [query, setQuery] = useState('');
  const { origin } = window.location;
  const address = `${origin}${embed_path}${id}${query}`;
  const options = cardsOf(rowsIn(list)).map((show): [string, string] => [
    `?${show.productionId ? 'production' : 'show'}=${cardIdOf(show)}`,
    isolated(show.productionTitle ?? show.title),
  ]);
  const snippet = [
    `<iframe data-usher src="${address}" title="${t`Tickets`}" width="100%" height="800" frameborder="0"></iframe>`,
    `<script src="${origin}/embed.js" defer></script>`,
  ];
  return (
    <div className={css.narrow}>
      <Select
        label={t`It shows`}
        value={query}
        options={[['', t`The whole programme`], ...options]}
        onChange={setQuery}
      />
      <NextPage list={list} label={t`List more shows`} />
      <TextArea
        label={t`Snippet`}
        hint={t`Paste it into the HTML of your page.`}
        rows={5}
        readOnly
        value={snippet.join('\n')}
        errors={[]}
        onFocus={({ target }) => target.select()}
      />
      <p>
        <a href={address} target="_blank" rel="noreferrer">{t`See how it looks`}</a>
      </p>
    </div>
  );
}
