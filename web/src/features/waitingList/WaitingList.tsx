// A show's waiting list: the form to join it, one's position, and an open offer.
import { t } from '@lingui/core/macro';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import controls from '@/components/controls.module.css';
import { Field } from '@/components/Field';
import { ErrorNotice, Notice } from '@/components/Notice';
import { Panel } from '@/components/Page';
import { ProofOffer, useProofHelps } from '@/components/ProveAddress';
import { command, send } from '@/lib/api';
import type { components } from '@/lib/api-types';
import { formatDateTime } from '@/lib/format';
import { keys } from '@/lib/keys';
import { wayIn } from '@/lib/router';
import { useCurrentUser } from '@/lib/session';
import { queuedVisitor } from '@/lib/visitor';
import css from './WaitingList.module.css';

type Place = components['schemas']['WaitingListPlace'];

const poll_ms = 15_000;
const tickets_max = 100;

const wishText = ({ quantity = 1, category }: Place): string =>
  category === undefined ? t`You asked for ${quantity} × any category.` : t`You asked for ${quantity} × ${category}.`;

/** `categories` names those that are sold out. */
export function WaitingList({ showId, categories }: { showId: string; categories: string[] }): ReactNode {
  const user = useCurrentUser();
  const client = useQueryClient();
  const path = `/api/shows/${showId}/waiting-list`;
  // An offer is an order, so its feed event refreshes this key.
  const queryKey = [...keys.orders, 'waiting-list', showId];
  const place = useQuery({
    queryKey,
    queryFn: async ({ signal }) => (await send<Place>('GET', path, { signal, fresh: true, own: true })).data,
    enabled: Boolean(user),
    refetchInterval: ({ state }) => state.data?.status !== 'none' && poll_ms,
  }).data;
  const [chosen, setChosen] = useState('');
  const [quantity, setQuantity] = useState('1');
  const category = categories.includes(chosen) ? chosen : categories[0];
  const onSettled = (): Promise<void> => client.invalidateQueries({ queryKey });
  const join = useMutation({ mutationFn: () => command('POST', path, { body: { category, quantity: Number(quantity) }, visitor: queuedVisitor(showId) }), onSettled });
  const needsProof = useProofHelps(join.error);
  const leave = useMutation({ mutationFn: () => command('DELETE', path, {}), onSettled });

  if (place?.orderId && place.expiresAt) {
    return (
      <Notice tone="good" outcome title={t`Tickets are reserved for you`} actions={<ButtonLink look="primary" to={`/orders/${place.orderId}`}>{t`See the offer`}</ButtonLink>}>
        {t`The offer is open until ${{ time: formatDateTime(new Date(place.expiresAt)) }}.`}
      </Notice>
    );
  }
  if (place?.position) {
    return (
      <>
        <Notice tone="wait" outcome title={t`You are number ${{ position: place.position }} on the waiting list`} actions={<Button busy={leave.isPending} onClick={() => leave.mutate()}>{t`Leave the list`}</Button>}>
          {wishText(place)} {t`Returned tickets are offered in order. When it is your turn, they are reserved for you and appear in your orders.`}
        </Notice>
        <ErrorNotice outcome error={leave.error} />
      </>
    );
  }
  if (category === undefined || user === undefined) return null;
  return (
    <Panel>
      <form
        className={css.form}
        onSubmit={(event) => {
          event.preventDefault();
          join.mutate();
        }}
      >
        <h2>{t`Waiting list`}</h2>
        <p className="soft">{t`Returned tickets are offered in order. When it is your turn, they are reserved for you and appear in your orders.`}</p>
        {user ? (
          <>
            <label className={css.category}>
              <span className={controls.label}>{t`Sold-out category`}</span>
              <select className={controls.input} value={category} onChange={(event) => setChosen(event.target.value)}>
                {categories.map((name) => (
                  <option key={name} value={name}>{name}</option>
                ))}
              </select>
            </label>
            <Field label={t`Tickets wanted`} type="number" required min={1} max={tickets_max} value={quantity} onChange={(event) => setQuantity(event.target.value)} />
            <ErrorNotice outcome error={join.error} />
            <Button type="submit" look={needsProof ? 'plain' : 'primary'} busy={join.isPending}>{t`Join the waiting list`}</Button>
          </>
        ) : (
          <ButtonLink to={wayIn()}>{t`Sign in to join the waiting list`}</ButtonLink>
        )}
      </form>
      <ProofOffer error={join.error} />
    </Panel>
  );
}
