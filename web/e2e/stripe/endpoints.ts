// The stand-in's endpoints, each with the name of the official client's type for its parameters.
import type Stripe from 'stripe';
import type { Account, Ledger } from './ledger.ts';
import { ApiFailure, find, invalidParameter, newId, nowSeconds } from './objects.ts';
import { webhook_secret } from './webhooks.ts';

interface Endpoint {
  type: string;
  run: (ledger: Ledger, params: never, id: string) => object;
}

const endpoint = <Params>(type: string, run: (ledger: Ledger, params: Params, id: string) => object): Endpoint => ({ type, run });

const page_default = 10;
const page_max = 100;

interface Listed {
  id: string;
  created: number;
  charge?: string;
  payment_intent?: string | null;
  transfer_group?: string | null;
  type?: string;
}

type ListParams = Stripe.RefundListParams & Pick<Stripe.TransferListParams, 'transfer_group'> & Pick<Stripe.BalanceTransactionListParams, 'type'>;

/** One page, newest first. */
function list(objects: Map<string, Listed>, { limit = page_default, starting_after, created, charge, payment_intent, transfer_group, type }: ListParams): object {
  if (!(limit >= 1 && limit <= page_max)) throw invalidParameter('limit', 'parameter_invalid_integer', `The limit must be from 1 to ${page_max}.`);
  const range: Stripe.RangeQueryParam = typeof created === 'number' ? { gte: created, lte: created } : (created ?? {});
  const { gt = -1, gte = 0, lt = Infinity, lte = Infinity } = range;
  const all = [...objects.values()].reverse();
  const rows = all
    .slice(starting_after ? all.indexOf(find(objects, starting_after)) + 1 : 0)
    .filter((row) => row.created > gt && row.created >= gte && row.created < lt && row.created <= lte)
    .filter((row) => (!charge || row.charge === charge) && (!payment_intent || row.payment_intent === payment_intent))
    .filter((row) => (!transfer_group || row.transfer_group === transfer_group) && (!type || row.type === type));
  return { object: 'list', data: rows.slice(0, limit), has_more: rows.length > limit };
}

function searchCharges(ledger: Ledger, { query }: Stripe.ChargeSearchParams): object {
  const [, key, value] = /^metadata\[["'](\w+)["']\]:["'](\w+)["']$/.exec(query) ?? [];
  if (!key) throw invalidParameter('query', 'parameter_invalid_string', 'The stand-in searches by one metadata key only.');
  return { object: 'search_result', data: [...ledger.charges.values()].filter(({ metadata }) => metadata[key] === value), has_more: false, next_page: null };
}

// The v2 API leaves out whatever `include` does not name.
function accountView(ledger: Ledger, account: Account, include: string[] = []): object {
  const recipient: Stripe.V2.Core.Account.Configuration.Recipient = {
    applied: true,
    capabilities: { stripe_balance: { stripe_transfers: { status: account.active ? 'active' : 'restricted', status_details: [] } } },
  };
  return { id: account.id, object: 'v2.core.account', contact_email: account.email, livemode: ledger.livemode, configuration: include.includes('configuration.recipient') ? { recipient } : null };
}

function createAccount(ledger: Ledger, params: Stripe.V2.Core.AccountCreateParams): object {
  if (!params.configuration?.recipient?.capabilities?.stripe_balance?.stripe_transfers?.requested) {
    throw invalidParameter('configuration', 'invalid_fields', 'The stand-in only has recipients that request stripe_transfers.');
  }
  if (ledger.requiresCardPayments && !params.configuration.merchant?.capabilities?.card_payments?.requested) {
    const message = 'The stripe_transfers capability needs card_payments.';
    throw new ApiFailure(400, { type: 'invalid_request_error', code: 'capability_not_available_without_other_capability', message });
  }
  return accountView(ledger, ledger.createAccount(params.contact_email), params.include);
}

function createAccountLink(ledger: Ledger, { account, use_case }: Stripe.V2.Core.AccountLinkCreateParams): object {
  const url = ledger.createAccountLink(find(ledger.accounts, account), use_case.account_onboarding?.return_url ?? '');
  return { object: 'v2.core.account_link', account, url, use_case, livemode: ledger.livemode } satisfies Partial<Stripe.V2.Core.AccountLink>;
}

// Only this reply has the secret.
function createWebhookEndpoint(ledger: Ledger, { url, enabled_events }: Stripe.WebhookEndpointCreateParams): object {
  const made = { id: newId('we'), created: nowSeconds(), url, status: 'enabled', enabled_events };
  ledger.webhookEndpoints.set(made.id, made);
  return { ...made, object: 'webhook_endpoint', secret: webhook_secret };
}

function createDomain(ledger: Ledger, { domain_name }: Stripe.PaymentMethodDomainCreateParams): object {
  const made = { id: newId('pmd'), created: nowSeconds(), domain_name };
  ledger.domains.set(made.id, made);
  return { ...made, object: 'payment_method_domain', enabled: true };
}

export const endpoints = {
  'POST /v1/webhook_endpoints': endpoint('WebhookEndpointCreateParams', createWebhookEndpoint),
  'GET /v1/webhook_endpoints': endpoint<Stripe.WebhookEndpointListParams>('WebhookEndpointListParams', (ledger, params) => list(ledger.webhookEndpoints, params)),
  'POST /v1/payment_method_domains': endpoint('PaymentMethodDomainCreateParams', createDomain),
  'GET /v1/payment_method_domains': endpoint<Stripe.PaymentMethodDomainListParams>('PaymentMethodDomainListParams', (ledger, params) => list(ledger.domains, params)),
  'POST /v1/payment_methods': endpoint<Stripe.PaymentMethodCreateParams>('PaymentMethodCreateParams', (ledger, { card }) => ledger.createPaymentMethod(card?.token ?? '')),
  'POST /v1/payment_intents': endpoint<Stripe.PaymentIntentCreateParams>('PaymentIntentCreateParams', (ledger, params) => ledger.createIntent(params)),
  'POST /v1/payment_intents/:id/confirm': endpoint<Stripe.PaymentIntentConfirmParams>('PaymentIntentConfirmParams', (ledger, params, id) =>
    ledger.confirm(find(ledger.intents, id), params.confirmation_token ? ledger.useConfirmationToken(params.confirmation_token) : params.payment_method),
  ),
  'POST /v1/payment_intents/:id/cancel': endpoint('PaymentIntentCancelParams', (ledger, _, id) => ledger.cancel(find(ledger.intents, id))),
  'GET /v1/payment_intents/:id': endpoint('PaymentIntentRetrieveParams', (ledger, _, id) => find(ledger.intents, id)),
  'GET /v1/payment_intents': endpoint<Stripe.PaymentIntentListParams>('PaymentIntentListParams', (ledger, params) => list(ledger.intents, params)),
  'POST /v1/charges': endpoint<Stripe.ChargeCreateParams>('ChargeCreateParams', (ledger, params) => ledger.createCharge(params)),
  'GET /v1/charges/search': endpoint('ChargeSearchParams', searchCharges),
  'GET /v1/charges/:id': endpoint('ChargeRetrieveParams', (ledger, _, id) => find(ledger.charges, id)),
  'POST /v1/charges/:id': endpoint<Stripe.ChargeUpdateParams>('ChargeUpdateParams', (ledger, { metadata }, id) => {
    const charge = find(ledger.charges, id);
    return Object.assign(charge, { metadata: { ...charge.metadata, ...metadata } });
  }),
  'GET /v1/charges': endpoint<Stripe.ChargeListParams>('ChargeListParams', (ledger, params) => list(ledger.charges, params)),
  'POST /v1/refunds': endpoint<Stripe.RefundCreateParams>('RefundCreateParams', (ledger, params) => ledger.createRefund(params)),
  'GET /v1/refunds/:id': endpoint('RefundRetrieveParams', (ledger, _, id) => find(ledger.refunds, id)),
  'GET /v1/refunds': endpoint<Stripe.RefundListParams>('RefundListParams', (ledger, params) => list(ledger.refunds, params)),
  'GET /v1/disputes': endpoint<Stripe.DisputeListParams>('DisputeListParams', (ledger, params) => list(ledger.disputes, params)),
  'GET /v1/transfers/:id': endpoint('TransferRetrieveParams', (ledger, _, id) => find(ledger.transfers, id)),
  'GET /v1/transfers': endpoint<Stripe.TransferListParams>('TransferListParams', (ledger, params) => list(ledger.transfers, params)),
  'POST /v1/transfers': endpoint<Stripe.TransferCreateParams>('TransferCreateParams', (ledger, params) => ledger.createTransfer(params)),
  'POST /v1/transfers/:id/reversals': endpoint<Stripe.TransferCreateReversalParams>('TransferCreateReversalParams', (ledger, params, id) =>
    ledger.reverse(find(ledger.transfers, id), params),
  ),
  'GET /v1/balance': endpoint('BalanceRetrieveParams', ({ balance }) => ({ object: 'balance', available: [{ amount: balance.available, currency: balance.currency }], pending: [] })),
  'GET /v1/balance_transactions': endpoint<Stripe.BalanceTransactionListParams>('BalanceTransactionListParams', (ledger, params) => list(ledger.balance.transactions, params)),
  'POST /v1/accounts/:id/login_links': endpoint('AccountCreateLoginLinkParams', (ledger, _, id) => ledger.createLoginLink(find(ledger.accounts, id))),
  'POST /v2/core/accounts': endpoint('V2.Core.AccountCreateParams', createAccount),
  'GET /v2/core/accounts/:id': endpoint<Stripe.V2.Core.AccountRetrieveParams>('V2.Core.AccountRetrieveParams', (ledger, { include }, id) =>
    accountView(ledger, find(ledger.accounts, id), include),
  ),
  'POST /v2/core/account_links': endpoint('V2.Core.AccountLinkCreateParams', createAccountLink),
};

export type EndpointName = keyof typeof endpoints;

/** A copy of `value` in which the id at `path` (such as data, latest_charge) is replaced by its object. */
export function expanded(ledger: Ledger, value: unknown, path: string[]): unknown {
  if (Array.isArray(value)) return value.map((each) => expanded(ledger, each, path));
  const object = typeof value === 'string' ? ledger.object(value) : value;
  const [field, ...rest] = path;
  if (!object || field === undefined) return object;
  const fields = object as Record<string, unknown>;
  return { ...fields, [field]: expanded(ledger, fields[field], rest) };
}
