// Writes to the holders of a show's tickets. A message can be sent only as it was previewed.
import { plural, t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { binder } from '@/components/bind';
import { Button } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { Loading } from '@/components/Loading';
import { ErrorNotice, Notice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { TextArea } from '@/components/TextArea';
import { send } from '@/lib/api';
import { formatDateTime } from '@/lib/format';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { type Schemas, useOwn } from '@/lib/office';

type Draft = Schemas['MessageForm'];
type Preview = Schemas['MessagePreview'];

const no_draft: Draft = { subject: '', text: '' };

export function Messages({ showId }: { showId: string }): ReactNode {
  const client = useQueryClient();
  const [queryKey, path] = [[...keys.shows, showId, 'messages'], `/api/shows/${showId}/messages`];
  const query = useOwn<Schemas['ShowMessages']>(queryKey, path);
  const [draft, setDraft] = useState(no_draft);
  const [isSent, setSent] = useState(false);
  const preview = useMutation({ mutationFn: async (body: Draft) => (await send<Preview>('POST', `${path}/preview`, { body })).data });
  if (!query.data) return <Loading query={query} />;
  const { left, maxPerDay, maxPerShow, messages } = query.data;
  const change = (changed: Draft): void => {
    setDraft(changed);
    setSent(false);
  };
  async function post(): Promise<void> {
    try {
      await once(`message:${showId}`, path, draft);
      setDraft(no_draft);
      setSent(true);
    } finally {
      void client.invalidateQueries({ queryKey });
    }
  }
  const bind = binder(draft, change, preview.error);
  return (
    <div className={css.narrow}>
      <h2>{t`Message to the ticket holders`}</h2>
      <p className={css.small}>{t`Messages left now: ${left}. A show can send ${maxPerDay} a day and ${maxPerShow} in all.`}</p>
      <Form label={t`Message to the ticket holders`} error={preview.error} onSubmit={() => preview.mutate(draft)}>
        <Field label={t`Subject`} dir="auto" {...bind('subject')} />
        <TextArea label={t`Message`} rows={6} hint={t`Plain text about this show, such as a change of cast.`} {...bind('text')} />
        <ErrorNotice error={preview.error} fields={['subject', 'text']} />
        <div>
          <Button type="submit" busy={preview.isPending}>
            {t`Preview the message`}
          </Button>
        </div>
      </Form>
      {preview.data && preview.variables === draft && <Previewed preview={preview.data} maySend={left > 0} post={post} />}
      {isSent && <Notice tone="good" outcome>{t`The message is on its way.`}</Notice>}
      {messages.length > 0 && (
        <>
          <h2>{t`Sent messages`}</h2>
          <ul className={css.rows} aria-label={t`Sent messages`}>
            {[...messages].reverse().map(({ id, subject, text, sentAt }) => (
              <li key={id}>
                <div>
                  <strong dir="auto">{subject}</strong>
                  <p className={css.small}>{formatDateTime(new Date(sentAt))}</p>
                </div>
                <p className={css.text} dir="auto">
                  {text}
                </p>
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}

function Previewed({ preview: { subject, text, recipients, unreachable }, maySend, post }: { preview: Preview; maySend: boolean; post: () => Promise<void> }): ReactNode {
  const region = useRef<HTMLElement>(null);
  useEffect(() => region.current?.focus(), []);
  const question = {
    question: plural(recipients, { one: 'Send this message to # holder?', other: 'Send this message to # holders?' }),
    consequence: t`A message cannot be taken back.`,
    yes: t`Yes, send it`,
    no: t`Do not send`,
  };
  return (
    <section ref={region} className={css.card} tabIndex={-1} aria-label={t`Preview`}>
      <strong dir="auto">{subject}</strong>
      <p className={css.text} dir="auto">
        {text}
      </p>
      <Notice>
        <p>{plural(recipients, { one: '# holder gets this message.', other: '# holders get this message.' })}</p>
        {unreachable > 0 && <p>{plural(unreachable, { one: '# holder has no e-mail address.', other: '# holders have no e-mail address.' })}</p>}
        {!maySend && <p>{t`The limit of messages is reached.`}</p>}
      </Notice>
      {maySend && recipients > 0 && <CommandForm label={t`Send the message`} fields={[]} confirm={question} run={post} />}
    </section>
  );
}
