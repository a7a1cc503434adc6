// What the organisation's members and API keys have done.
import { t } from '@lingui/core/macro';
import { useInfiniteQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { ErrorNotice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { send } from '@/lib/api';
import { formatDateTime } from '@/lib/format';
import { Link } from '@/lib/router';
import type { Schemas } from '@/lib/schema';
import { pathOf, type Team } from './api';
import css from './organisations.module.css';
import { roleNames } from './roles';

type Entry = Schemas['OrganisationLogEntry'];

const orderActions = (): Record<string, string> => ({
  refund: t`Refunded an order`,
  void_tickets: t`Voided tickets`,
  relist: t`Put tickets back on sale`,
  end_hold: t`Ended a reservation`,
  move_seats: t`Moved a buyer to other seats`,
  correct_address: t`Sent tickets to another address`,
  resend_tickets: t`Sent tickets again`,
  set_contact: t`Changed a buyer’s details`,
  record_receipt: t`Recorded a payment`,
  record_payback: t`Recorded money as paid back`,
  move_deadline: t`Changed the time to pay`,
  set_answers: t`Changed an order’s answers`,
  erase_contact: t`Erased a buyer’s details`,
});

const otherActions = (): Record<string, string> => ({
  rename: t`Renamed the organisation`,
  set_second_factor_rule: t`Changed the rule on second factors`,
  invite: t`Invited a member`,
  withdraw_invitation: t`Withdrew an invitation`,
  join: t`Joined`,
  set_role: t`Changed a role`,
  remove_member: t`Removed a member`,
  add_key: t`Created an API key`,
  revoke_key: t`Revoked an API key`,
  add_staff_link: t`Created a staff link`,
  revoke_staff_link: t`Revoked a staff link`,
  open_payouts: t`Opened the payout settings`,
  set_invoice_details: t`Changed the invoice details`,
  set_bank_account: t`Changed the bank account`,
  add_code: t`Created a code`,
  edit_code: t`Changed a code`,
  add_listing: t`Listed a ticket`,
  edit_listing: t`Changed a listing`,
  withdraw_listing: t`Withdrew a listing`,
  undo_check_in: t`Undid a check-in`,
  add_show: t`Created a show`,
  edit_show: t`Changed a show`,
  publish_show: t`Published a show`,
  stop_show: t`Stopped a sale`,
  cancel_show: t`Cancelled a show`,
  copy_show: t`Copied a show`,
  add_production: t`Created a production`,
  edit_production: t`Changed a production`,
  publish_production: t`Published a production`,
  stop_production: t`Stopped a sale`,
  cancel_production: t`Cancelled a production`,
  save_hall: t`Saved a hall`,
  delete_hall: t`Deleted a hall`,
  save_season: t`Saved a season`,
  delete_season: t`Deleted a season`,
  reserve_renewals: t`Reserved renewals`,
  set_gift_cards: t`Started or stopped selling gift cards`,
  set_sites: t`Changed the sites that may show the programme`,
  send_message: t`Wrote to an audience`,
  given_back: t`Gave the organisation back`,
});

function pageOf({ action, target }: Entry): string | undefined {
  if (!target) return undefined;
  if (action in orderActions()) return `/office/orders/${target}`;
  if (action.endsWith('_listing')) return `/tickets/${target}`;
  if (action.endsWith('_production')) return `/productions/${target}/manage`;
  return action.endsWith('_show') || action === 'send_message'
    ? `/shows/${target}/manage`
    : undefined;
}

function Line({ entry, team }: { entry: Entry; team: Team }): ReactNode {
  const { action, at, email, userId, keyId, target, targetEmail, role } = entry;
  const key = team.keys.find(({ id }) => id === (keyId ?? target));
  const who =
    email ??
    userId ??
    (keyId ? t`API key ${{ label: key?.label ?? keyId }}` : t`The shop’s operator`);
  const whom =
    targetEmail ??
    team.invitations.find(({ id }) => id === target)?.email ??
    (keyId ? undefined : key?.label);
  const text = [
    orderActions()[action] ?? otherActions()[action] ?? action,
    whom,
    role && roleNames()[role],
  ]
    .filter(Boolean)
    .join(' · ');
  const page = pageOf(entry);
  return (
    <li>
      <p>
        {page ? <Link to={page}>{text}</Link> : <bdi>{text}</bdi>}
        <small>
          <bdi>{who}</bdi> · {formatDateTime(new Date(at))}
        </small>
      </p>
    </li>
  );
}

export function Log({ team }: { team: Team }): ReactNode {
  const log = useInfiniteQuery({
    queryKey: ['team', 'log', team.id],
    queryFn: ({ pageParam, signal }) =>
      send<Entry[]>('GET', pageParam, { own: true, fresh: true, signal }),
    initialPageParam: `${pathOf(team.id)}/log?limit=10`,
    getNextPageParam: (page) => page.rest,
    gcTime: 0,
  });
  const entries = log.data?.pages.flatMap((page) => page.data);
  return (
    <Section title={t`Log`}>
      <ErrorNotice error={log.error} />
      {entries?.length === 0 && <p className={css.about}>{t`What members do will appear here.`}</p>}
      <ul className={css.rows}>
        {entries?.map((entry) => (
          <Line key={entry.id} entry={entry} team={team} />
        ))}
      </ul>
      {log.hasNextPage && (
        <div>
          <Button
            busy={log.isFetchingNextPage}
            onClick={() => void log.fetchNextPage()}
          >{t`Show more`}</Button>
        </div>
      )}
    </Section>
  );
}
