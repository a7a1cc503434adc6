// Short names for the shapes of docs/openapi.yaml. `npm run types` writes api-types.ts anew.
import type { components } from './api-types';

export type Schemas = components['schemas'];

export type Ticket = Schemas['Ticket'];
export type Order = Schemas['Order'];
export type Occasion = NonNullable<Order['show']>;
export type OrderStatus = Schemas['OrderStatus'];
export type TicketHistoryEntry = Schemas['TicketHistoryEntry'];
export type OrderHistoryEntry = Schemas['OrderHistoryEntry'];
export type Payment = Schemas['Payment'];
// The schema also describes an older release's responses, which have no order number.
export type Sale = Schemas['Sale'] & { orderNumber: string };
export type Pass = Schemas['Pass'];
export type DoorTicket = Schemas['DoorTicket'];
export type StaffLink = Schemas['StaffLink'];
export type TicketKeys = Schemas['TicketKeys'];
export type Refund = Schemas['Refund'];
export type SellerTotals = Schemas['SellerTotals'];
export type SellerAccount = Schemas['SellerAccount'];
export type SellerBalance = Schemas['SellerBalance'];
export type Statement = Schemas['Statement'];
export type Statements = Schemas['Statements'];
export type Ledger = Schemas['Ledger'];
export type LedgerPayment = Schemas['LedgerPayment'];
export type Debt = Schemas['Debt'];
export type OpenDispute = Schemas['OpenDispute'];
export type HeldProceeds = Schemas['HeldProceeds'];
export type StrandedTicket = Schemas['StrandedTicket'];
export type Organisation = Schemas['Organisation'];
export type Role = Schemas['Role'];
export type CurrentUser = Schemas['CurrentUser'];
export type User = Schemas['User'];
export type Config = Schemas['Config'];
export type Stats = Schemas['Stats'];
export type Cluster = Schemas['Cluster'];
export type DeadLetter = Schemas['DeadLetter'];
export type ErrorCode = Schemas['ErrorCode'];
export type ErrorEntry = Schemas['Errors']['errors'][number] & { code?: string };
export type InitialState = Schemas['InitialState'];
export type FeedEvent = Schemas['Event'];
export type Subject = FeedEvent['subject'];
