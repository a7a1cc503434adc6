import { useMutation, useQueryClient } from '@tanstack/react-query';
import { announce } from '@/lib/announce';
import { keys } from '@/lib/keys';
import { navigate, useLocation } from '@/lib/router';
import { useCurrency } from '@/lib/session';
import { sellingTexts } from '@/lib/sellingTexts';
import { applyTicket, newest } from './cache';
import { type Listing, listTicket } from './listing';
import { ListingForm } from './ListingForm';
import { readPrice, tidyPrice } from '@/lib/price';
import { useDraft } from './useDraft';

export function SellTicket() {
  const client = useQueryClient();
  const currency = useCurrency();
  const { search } = useLocation(); // what another ticket like it says
  const draft = useDraft<Listing>(`new${search}`);
  const listing = draft.typed ?? { title: search.get('title') ?? '', price: tidyPrice(search.get('price') ?? '', currency) };
  const sell = useMutation({
    mutationFn: listTicket,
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
          announce(sellingTexts.listing.listed);
        },
      },
    );
  return (
    <ListingForm
      label={sellingTexts.listing.sellTitle}
      value={listing}
      onChange={draft.keep}
      onSubmit={submit}
      busy={sell.isPending}
      error={sell.error}
      submit={sell.isPending ? sellingTexts.listing.listing : sellingTexts.listing.list}
    />
  );
}
