// The shop's name, colour, contact, logo and legal pages.
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';
import { Button } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { Loading } from '@/components/Loading';
import { ErrorNotice, fieldErrors, Notice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { TextArea } from '@/components/TextArea';
import { authorization, command, send } from '@/lib/api';
import { keys } from '@/lib/keys';
import { putFile } from '@/lib/putFile';
import type { Schemas } from '@/lib/schema';
import { applyShop, type ShopIdentity, useShop } from '@/lib/shop';

const pages = { imprint: 'Imprint', terms: 'Terms', privacy: 'Privacy page' };
type PageName = keyof typeof pages;

function useSaving<T>(request: (input: T) => Promise<ShopIdentity>) {
  const client = useQueryClient();
  return useMutation({ mutationFn: request, onSuccess: (shop) => client.setQueryData(keys.shop, applyShop(shop)) });
}

const put = (path: string, body: object, bearer: string): Promise<ShopIdentity> => command('PUT', `/api/admin/shop${path}`, { body, bearer, actsFor: null });

export function Identity({ token }: { token: string }): ReactNode {
  const client = useQueryClient();
  useEffect(() => void client.invalidateQueries({ queryKey: keys.shop }), [client]);
  return (
    <>
      <Details token={token} />
      <Logo token={token} />
      <Section title="Legal pages">
        {(Object.keys(pages) as PageName[]).map((name) => (
          <LegalText key={name} name={name} token={token} />
        ))}
      </Section>
    </>
  );
}

function Details({ token }: { token: string }): ReactNode {
  const { name, colour = '', email, phone } = useShop();
  const [edits, setEdits] = useState({});
  const values = { name, colour, email, phone, ...edits };
  const save = useSaving((changed: object) => put('', { ...values, ...changed }, token));
  const field = (key: keyof typeof values, label: string, hint?: string): ReactNode => (
    <Field label={label} hint={hint} autoComplete="off" value={values[key]} errors={fieldErrors(save.error, key)} onChange={({ target }) => setEdits({ ...edits, [key]: target.value })} />
  );
  return (
    <Section title="Name and contact">
      <div className={css.narrow}>
        <Form label="Identity" error={save.error} onSubmit={() => save.mutate(edits)}>
          {field('name', 'Name of the shop')}
          {field('colour', 'Colour', 'Such as #0b6e4f. It is darkened or lightened where text needs that.')}
          {field('email', 'Contact address', 'Replies to the shop’s mail go here.')}
          {field('phone', 'Phone')}
          <ErrorNotice error={save.error} fields={Object.keys(values)} />
          <Button type="submit" look="primary" busy={save.isPending}>
            Save name and contact
          </Button>
          {save.isSuccess && save.variables === edits && <Notice tone="good">Saved.</Notice>}
        </Form>
      </div>
    </Section>
  );
}

const removal = { question: 'Remove the logo?', consequence: 'Pages, mail and new PDFs show only the name.', yes: 'Yes, remove it', no: 'Keep it' };

function Logo({ token }: { token: string }): ReactNode {
  const { logo } = useShop().versions;
  const path = '/api/admin/shop/logo';
  const upload = useSaving((file: File) => putFile(path, file, { 'Content-Type': 'application/octet-stream', ...Object.fromEntries([authorization(token)]) }, () => undefined));
  const remove = useSaving<void>(() => command('DELETE', path, { bearer: token, actsFor: null }));
  return (
    <Section title="Logo">
      <div className={css.narrow}>
        <Field type="file" label="Logo file" hint="A JPEG, PNG or WebP file. It is shown on white." accept="image/jpeg,image/png,image/webp" onChange={({ target }) => target.files?.[0] && upload.mutate(target.files[0])} />
        <ErrorNotice error={upload.error} />
      </div>
      <div className={css.narrow}>{logo && <CommandForm label="Remove the logo" look="danger" fields={[]} confirm={removal} run={() => remove.mutateAsync()} />}</div>
    </Section>
  );
}

function LegalText({ name, token }: { name: PageName; token: string }): ReactNode {
  const version = useShop().versions[name];
  const [edited, setEdited] = useState<string>();
  const stored = useQuery({
    queryKey: [...keys.shop, name, version],
    queryFn: async () => (version ? (await send<Schemas['LegalPage']>('GET', `/api/shop/pages/${name}?version=${version}`)).data.text : ''),
  });
  const save = useSaving((text: string) => put(`/pages/${name}`, { text }, token));
  const text = edited ?? stored.data;
  if (text === undefined) return <Loading query={stored} />;
  return (
    <Form label={`Edit the ${name} text`} error={save.error} onSubmit={() => save.mutate(text)}>
      <TextArea label={pages[name]} hint="Markdown. Without a text, the shop has no such page." rows={8} value={text} errors={fieldErrors(save.error, 'text')} onChange={({ target }) => setEdited(target.value)} />
      <ErrorNotice error={save.error} fields={['text']} />
      <div className={css.row}>
        <Button type="submit" busy={save.isPending}>{`Save the ${pages[name].toLowerCase()}`}</Button>
      </div>
      {save.isSuccess && save.variables === text && <Notice tone="good">Saved.</Notice>}
    </Form>
  );
}
