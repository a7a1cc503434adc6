import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { announce } from '@/lib/announce';
import { keys } from '@/lib/keys';
import { navigate, useLocation } from '@/lib/router';
import { useSeller } from '@/lib/seller';
import { useCurrency } from '@/lib/session';
import { applyTicket, newest } from './cache';
import { type Listing, listTicket } from './listing';
import { ListingForm } from './ListingForm';
import { inField, readPrice } from '@/lib/price';
import { useDraft } from './useDraft';

export function SellTicket() {
  const client = useQueryClient();
  const currency = useCurrency();
  const { organisation } = useSeller();
  const { search } = useLocation(); // what another ticket like it says
  const draft = useDraft<Listing>(`new${search}`);
  const price = Number(search.get('price'));
  const listing = draft.typed ?? { title: search.get('title') ?? '', price: price > 0 ? inField(price.toFixed(currency.decimals)) : '' };
  const sell = useMutation({
    mutationFn: (sent: Listing) => listTicket(sent, organisation),
    onSuccess: (ticket) => {
      draft.forget();
      client.setQueryData(keys.ticket(ticket.id), newest(ticket));
      applyTicket(client, ticket);
    },
  });
  const submit = () =>
    sell.mutate(
      { title: listing.title.trim(), price: readPrice(listing.price, currency) ?? '' },
      {
        // Unless one has gone elsewhere meanwhile.
        onSuccess: (ticket) => {
          navigate(`/tickets/${ticket.id}`);
          announce(t`Your ticket is for sale.`);
        },
      },
    );
  return (
    <ListingForm
      label={t`Sell a ticket`}
      value={listing}
      onChange={draft.keep}
      onSubmit={submit}
      busy={sell.isPending}
      error={sell.error}
      submit={sell.isPending ? t`Listing it…` : t`List it for sale`}
    />
  );
}
