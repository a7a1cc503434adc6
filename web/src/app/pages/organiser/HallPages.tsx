// The organisation's saved halls, and the page on which one is drawn.
import { plural, t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useMemo, useState } from 'react';
import { ButtonLink } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { Loading } from '@/components/Loading';
import { fieldErrors } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Empty, Page, PageHead } from '@/components/Page';
import { HallEditor } from '@/features/shows/editor/HallEditor';
import {
  drawingIn,
  halls_key,
  newHallId,
  type SavedHall,
  saveHall,
  useHalls,
} from '@/features/shows/editor/halls';
import { requireSeats, Saving } from '@/features/shows/editor/Saving';
import { useDrawing } from '@/features/shows/editor/useDrawing';
import { command } from '@/lib/api';
import { useOwn } from '@/lib/office';
import { Link, navigate } from '@/lib/router';
import { useSeller } from '@/lib/seller';
import { readStored, removeStored, writeStored } from '@/lib/storage';
import { Permitted } from './Permitted';

const nothing: never[] = [];

export function HallsPage(): ReactNode {
  return (
    <Permitted to="edit">
      <Page title={t`Halls`}>
        <PageHead title={t`Halls`} lead={t`Draw a hall once, and use it for many shows.`}>
          <ButtonLink look="primary" to="/halls/new">{t`Draw a hall`}</ButtonLink>
        </PageHead>
        <Halls />
      </Page>
    </Permitted>
  );
}

function Halls(): ReactNode {
  const query = useHalls();
  if (!query.data) return <Loading query={query} />;
  if (query.data.length === 0) return <Empty title={t`No halls yet`} />;
  return (
    <ul className={css.rows}>
      {query.data.map(({ id, name, seats }) => (
        <li key={id}>
          <p className={css.row}>
            <Link to={`/halls/${id}`}>
              <bdi>{name}</bdi>
            </Link>
            <span className="soft">{plural(seats, { one: '# seat', other: '# seats' })}</span>
          </p>
        </li>
      ))}
    </ul>
  );
}

export function HallPage({ id }: { id: string }): ReactNode {
  return <Permitted to="edit">{id === 'new' ? <Editor /> : <Stored id={id} />}</Permitted>;
}

function Stored({ id }: { id: string }): ReactNode {
  const query = useOwn<SavedHall>(halls_key, `/api/halls/${id}`);
  return query.data ? <Editor hall={query.data} /> : <Loading query={query} />;
}

function Editor({ hall }: { hall?: SavedHall }): ReactNode {
  const client = useQueryClient();
  const { id: sellerId, organisation } = useSeller();
  const [id] = useState(() => hall?.id ?? newHallId());
  const storage_name = `usher:hall-name:${hall?.id ?? sellerId}`;
  const [name, setName] = useState(
    () => readStored<string>('local', storage_name) ?? hall?.name ?? '',
  );
  const rename = (next: string): void => {
    setName(next);
    writeStored('local', storage_name, next);
  };
  const stored = useMemo(
    () => ({ drawing: hall ? drawingIn(hall) : [], tag: hall?.tag ?? '' }),
    [hall],
  );
  const editing = useDrawing(hall?.id ?? sellerId, stored, nothing);
  const save = useMutation({
    mutationFn: (overwrites: boolean) => {
      requireSeats(editing.drawing);
      return saveHall(
        { id, name, tag: overwrites ? undefined : editing.tag },
        editing.drawing,
        organisation,
      );
    },
    onSuccess: () => {
      editing.markSaved();
      removeStored('local', storage_name);
      if (!hall) navigate('/halls');
    },
    onSettled: () => client.invalidateQueries({ queryKey: halls_key }),
  });
  const remove = async (): Promise<void> => {
    await command('DELETE', `/api/halls/${id}`, { organisation });
    editing.markSaved();
    navigate('/halls');
  };
  const question = {
    question: t`Delete this hall?`,
    consequence: t`Shows that use it keep their plans.`,
    yes: t`Yes, delete it`,
    no: t`Keep it`,
  };
  const title = hall?.name ?? t`Draw a hall`;
  return (
    <Page title={title}>
      <PageHead
        title={<bdi>{title}</bdi>}
        lead={t`Changes here do not reach shows that already use this hall.`}
      >
        <Link to="/halls">{t`All halls`}</Link>
      </PageHead>
      <div inert={save.isPending}>
        <HallEditor editing={editing} known={nothing} />
      </div>
      <div className={css.narrow}>
        <Form label={t`Save the hall`} error={save.error} onSubmit={() => save.mutate(false)}>
          <Field
            label={t`Name of the hall`}
            value={name}
            errors={fieldErrors(save.error, 'name')}
            onChange={({ target }) => rename(target.value)}
          />
          <Saving label={t`Save the hall`} editing={editing} save={save} fields={['name']} />
        </Form>
      </div>
      {hall && (
        <div className={css.row}>
          <CommandForm
            label={t`Delete the hall`}
            look="danger"
            fields={[]}
            run={remove}
            confirm={question}
          />
        </div>
      )}
    </Page>
  );
}
