// Makes a draft like this show, for another date.
import { t } from '@lingui/core/macro';
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors } from '@/components/Notice';
import { Section } from '@/components/Page';
import { announce } from '@/lib/announce';
import { once } from '@/lib/intent';
import { navigate } from '@/lib/router';
import type { Show } from '../api';
import css from '../shows.module.css';
import { timeInputType } from './timeErrors';

export function CopyShow({ show }: { show: Show }): ReactNode {
  const [startsAt, setStart] = useState('');
  const copy = useMutation({ mutationFn: () => once<Show>(`copy:${show.id}`, `/api/shows/${show.id}/copy`, { startsAt }) });
  const errors = fieldErrors(copy.error, 'startsAt');
  const onSuccess = ({ id }: Show): void => {
    navigate(`/shows/${id}/manage`);
    announce(t`This is the copy. It is a draft.`);
  };
  return (
    <Section title={t`Copy this show`}>
      <div className={css.narrow}>
        <Form label={t`Copy this show`} error={copy.error} onSubmit={() => copy.mutate(undefined, { onSuccess })}>
          <Field label={t`Date of the copy`} hint={t`The copy is a draft with the same texts, prices and seats.`} type={timeInputType(startsAt, errors)} value={startsAt} errors={errors} onChange={(event) => setStart(event.target.value)} />
          <ErrorNotice error={copy.error} fields={['startsAt']} />
          <Button type="submit" busy={copy.isPending}>
            {t`Make a copy`}
          </Button>
        </Form>
      </div>
    </Section>
  );
}
