// What an order has besides its tickets: extras, answers, and paying later.
import { plural, t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { AddressFields } from '@/components/AddressFields';
import { Check } from '@/components/Check';
import { Form } from '@/components/Form';
import { Panel } from '@/components/Page';
import { QuestionFields } from '@/components/QuestionFields';
import type { AskedTicket } from '@/lib/answers';
import { useCurrentUser } from '@/lib/session';
import type { Show, ShowCategory } from './api';
import { ExtraList } from './ExtraList';
import css from './shows.module.css';
import type { Cart } from './useCart';

interface Props {
  show: Show;
  extras: ShowCategory[];
  tickets: AskedTicket[];
  mayPayLater: boolean;
  isExchange: boolean;
  cart: Cart;
  error: unknown;
  change: (change: Partial<Cart>) => void;
}

export function Additions({
  show,
  extras,
  tickets,
  mayPayLater,
  isExchange,
  cart,
  error,
  change,
}: Props): ReactNode {
  const user = useCurrentUser();
  const { later } = cart;
  const offer = plural(
    { count: show.payLaterDays ?? 0 },
    { one: 'Reserve now and pay within # day', other: 'Reserve now and pay within # days' },
  );
  return (
    <Panel>
      <Form label={t`Your order`} error={error} onSubmit={() => undefined}>
        {extras.length > 0 && <h2>{t`Extras`}</h2>}
        {extras.length > 0 && (
          <ExtraList
            extras={extras}
            choice={cart.extras ?? {}}
            error={error}
            onChange={(chosen) => change({ extras: chosen })}
          />
        )}
        {show.questions && <h2>{t`Your details`}</h2>}
        {show.questions && isExchange && (
          <p className={css.small}>{t`Leave all of these empty to keep your earlier answers.`}</p>
        )}
        {show.questions && (
          <QuestionFields
            questions={show.questions}
            tickets={tickets}
            given={cart.answers ?? {}}
            error={error}
            onChange={(answers) => change({ answers })}
          />
        )}
        {mayPayLater && <h2>{t`Pay later`}</h2>}
        {mayPayLater && !user && (
          <p className={css.small}>{t`To reserve now and pay later, sign in first.`}</p>
        )}
        {mayPayLater && user && (
          <>
            <Check
              checked={later !== undefined}
              onChange={({ target }) =>
                change({ later: target.checked ? { invoice: false } : undefined })
              }
            >
              {offer}
            </Check>
            {later && (
              <p
                className={css.small}
              >{t`You get your tickets when your payment has arrived. The next page says how and by when to pay.`}</p>
            )}
            {later && typeof show.taxRate === 'number' && (
              <Check
                checked={later.invoice}
                onChange={({ target }) => change({ later: { invoice: target.checked } })}
              >{t`I need an invoice before I pay`}</Check>
            )}
            {later?.invoice && (
              <AddressFields
                value={later}
                error={error}
                onChange={(address) => change({ later: { ...later, ...address } })}
              />
            )}
          </>
        )}
      </Form>
    </Panel>
  );
}
