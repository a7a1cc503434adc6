// Changing one's ticket. A save is based on the version that the form was opened with; when there is
// a newer one, nothing is written and the person decides what the ticket should say.
import { t } from '@lingui/core/macro';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { Button, ButtonLink } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { LoadFailure } from '@/components/Page';
import { announce } from '@/lib/announce';
import { isStale } from '@/lib/api';
import { useDocumentTitle } from '@/lib/documentTitle';
import { type Currency, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { useSwitchTo } from '@/lib/organisations';
import { navigate } from '@/lib/router';
import type { Ticket } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { useCurrency } from '@/lib/session';
import { applyTicket, newest } from './cache';
import { changeTicket, isListedAs, type Listing } from './listing';
import { ListingForm } from './ListingForm';
import css from './listing.module.css';
import { ticketQuery } from './oneTicket';
import { inField, readPrice } from '@/lib/price';
import { type Draft, useDraft } from './useDraft';

/** What somebody has typed, and the ticket as it was when they began to. */
interface Change {
  base: Ticket;
  listing: Listing;
}

export function EditTicket({ id }: { id: string }) {
  const query = useQuery(ticketQuery(id));
  const { may } = useSeller();
  const ticket = query.data;
  const owner = useSwitchTo(ticket?.userId);
  // Kept here, so that it outlives a buyer with second thoughts, and a ticket that is asked for anew.
  const draft = useDraft<Change>(id);
  useDocumentTitle(ticket && t`Change your ticket: ${{ title: ticket.title }}`);
  if (!ticket) {
    if (!query.failureReason) return null;
    return <LoadFailure error={query.failureReason} retry={() => void query.refetch()} />;
  }
  const back = <ButtonLink to={`/tickets/${id}`}>{t`To the ticket`}</ButtonLink>;
  if (owner === 'waiting') return null;
  if (owner === 'foreign') return <Notice tone="bad" title={t`Only its seller can change this ticket.`} actions={back} />;
  if (!may('edit')) return <Notice tone="bad" title={t`Your role does not allow this`} actions={back} />;
  if (ticket.orderId !== undefined) {
    return (
      <Notice tone="wait" title={t`It is reserved or sold`} actions={back}>
        {t`A ticket can only be changed while nobody is buying it. If it becomes available again, so does this page.`}
      </Notice>
    );
  }
  return <EditForm current={ticket} draft={draft} />;
}

const listingOf = (ticket: Ticket, currency: Currency): Listing => ({
  title: ticket.title,
  price: ticket.price.toFixed(currency.decimals),
});

function EditForm({ current, draft }: { current: Ticket; draft: Draft<Change> }) {
  const client = useQueryClient();
  const currency = useCurrency();
  const { organisation } = useSeller();
  const now = listingOf(current, currency);
  const { base, listing } = draft.typed ?? { base: current, listing: { ...now, price: inField(now.price) } };
  const was = listingOf(base, currency);
  const mine: Listing = { title: listing.title.trim(), price: readPrice(listing.price, currency) ?? '' };

  const save = useMutation({
    mutationFn: (over: Ticket) => changeTicket(current.id, over.version, mine, organisation),
    onSuccess: (ticket) => {
      draft.forget();
      applyTicket(client, ticket);
      client.setQueryData(keys.ticket(ticket.id), newest(ticket));
    },
    onError: () => client.invalidateQueries({ queryKey: keys.ticket(current.id) }),
  });
  const saveOver = (over: Ticket) =>
    save.mutate(over, {
      // Unless one has gone elsewhere meanwhile.
      onSuccess: () => {
        navigate(`/tickets/${current.id}`);
        announce(t`Your ticket has been changed.`);
      },
    });
  // By what it says: that somebody has had it on hold meanwhile changes nothing for its seller. While
  // it is being saved, what is new may be one's own.
  const isStaleNow = !save.isPending && !isListedAs(current, was) && !isListedAs(current, mine);

  const keepMine = () => {
    draft.keep({ base: current, listing });
    saveOver(current);
  };
  const takeTheirs = () => {
    draft.drop();
    save.reset();
  };
  return (
    <ListingForm
      id={current.id}
      label={t`Change your ticket`}
      value={listing}
      onChange={(next) => draft.keep({ base, listing: next })}
      onSubmit={() => saveOver(isStaleNow ? base : current)}
      busy={save.isPending}
      error={isStaleNow && isStale(save.error) ? null : save.error}
      submit={save.isPending ? t`Saving it…` : t`Save`}
      before={
        isStaleNow && (
          <Notice
            tone="bad"
            outcome
            title={t`It was changed elsewhere`}
            actions={
              <>
                <Button look="primary" onClick={keepMine}>
                  {t`Save mine instead`}
                </Button>
                <Button onClick={takeTheirs}>{t`Keep what it says now`}</Button>
              </>
            }
          >
            <p>{t`While you were editing, this ticket was changed in another window. Your changes have not been saved yet. Which version do you want?`}</p>
            <Versions base={was} now={now} mine={mine} />
          </Notice>
        )
      }
      beside={
        <ButtonLink to={`/tickets/${current.id}`} onClick={draft.forget}>
          {t`Leave it as it is`}
        </ButtonLink>
      }
    />
  );
}

function Versions({ base, now, mine }: { base: Listing; now: Listing; mine: Listing }) {
  const currency = useCurrency();
  const rows: [string, Listing][] = [
    [t`When you started`, base],
    [t`Now`, now],
    [t`Yours`, mine],
  ];
  const price = (text: string) => (Number(text) > 0 ? money(Number(text), currency) : text);
  return (
    <table className={css.versions}>
      <tbody>
        {rows.map(([name, row]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td data-differs={row.title !== base.title} dir="auto">
              {row.title}
            </td>
            <td data-differs={Number(row.price) !== Number(base.price)}>{price(row.price)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
