// One scanner. Online, the server decides. Offline, the saved list decides, and the scan waits in
// a stored queue until the server has given a definite answer. Its ID makes a repeat harmless.
import { t } from '@lingui/core/macro';
import { isTransient, send } from '@/lib/api';
import { answerText } from '@/lib/office';
import { categoryAt } from '@/lib/categories';
import { day_ms, locale, ticketNumber } from '@/lib/format';
import { languageHeader } from '@/lib/language';
import { occasionText } from '@/lib/occasion';
import type { DoorTicket, ErrorEntry, Ticket, TicketKeys } from '@/lib/schema';
import { seatText } from '@/lib/seat';
import { readStored, writeStored } from '@/lib/storage';
import { dateAndVenue, type Dated } from '@/lib/venueTime';
import { hex, readCode } from './code';
import { byOrder, type DoorName, holderText, nameOn, notesOn, orderMatcher, readAll, readNames } from './doorList';
import { endsAccess, isExpired, isLockout, SavedLists } from './savedLists';

const refusals = () => ({
  malformed: t`This is not a ticket code, or it is incomplete. For a reference or a name, use Look up.`,
  foreign: t`This code was not signed with a key that this scanner knows`,
  unchecked: t`The code cannot be checked now: the box office does not answer, and the offline list is not loaded`,
  forged: t`The code’s signature is not valid`,
  unknown: t`Not in the offline list: it is for another event, was refunded, or was sold later`,
  replaced: t`The offline list has another code for this ticket: it was transferred, resold or replaced`,
  beingResold: t`A buyer has reserved its resale, so it does not admit now`,
  beingRefunded: t`A refund of the ticket is under way, so it does not admit`,
  void: t`The ticket was refunded or cancelled`,
  test: t`This is a test ticket. No real money was paid for it`,
  on_resale: t`The ticket is offered for resale, and may have been sold`,
});

export interface Scan {
  scanId: string;
  at: number;
  device: string;
  state: 'admitted' | 'queued' | 'refused' | 'undone' | 'undoing' | 'conflict';
  code?: string; // absent after a look-up, and once the server has answered
  ticketId?: string;
  codeId?: string;
  label?: string;
  reason?: string;
  isUncertain?: boolean; // refused only by a list that may be out of date
  isUntimely?: boolean; // refused only for its time, which staff may override
  late?: boolean; // they have done so
  settledAt?: number;
}

interface List {
  at: number;
  tickets: DoorTicket[];
  names?: DoorName[];
  keys: TicketKeys['keys'];
  show?: Dated & { title: string; categories: { name: string; index?: number }[] };
}

interface Reply {
  status: number;
  body: Partial<DoorTicket> & { errors?: ErrorEntry[] };
}

const answer_ms_max = 3_000;
const list_age_ms_min = 30_000;
const list_age_ms_per_ticket = 10;
const settled_scans_kept = 20;

export const randomId = (): string => hex(crypto.getRandomValues(new Uint8Array(12)));
export const timeText = (at: number | string): string => new Date(at).toLocaleString(locale(), { dateStyle: 'short', timeStyle: 'medium' });
export const isWaiting = ({ state }: Scan): boolean => state === 'queued' || state === 'undoing';

const alreadyAdmitted = (time: string, device: string | undefined): string => (device ? t`Already admitted at ${time} by ${device}` : t`Already admitted at ${time}`);

/** Why a ticket does not admit for now, although it may again later. */
export const pauseOf = ({ beingRefunded, beingResold }: DoorTicket): string | undefined =>
  beingRefunded ? refusals().beingRefunded : beingResold ? refusals().beingResold : undefined;

/** When the present day began for a ticket that admits once a day. The list may be from an earlier one. */
function dayStartOf({ entry }: DoorTicket): number {
  if (!entry?.dayEndsAt) return 0;
  const end = Date.parse(entry.dayEndsAt);
  return Date.now() < end ? end - day_ms : end + Math.floor((Date.now() - end) / day_ms) * day_ms;
}

/** A token starts with its seller, so a new link takes over what a revoked one has stored. */
export const doorOwner = (token: string | undefined, organisation?: string): string => token?.slice(0, 29) ?? organisation ?? 'own';

export class Door {
  line: 'online' | 'offline' | 'unauthorized' = 'online';
  list: List | undefined;
  private tickets = new Map<string, DoorTicket>();
  private orders = new Map<string, DoorName>();
  private readonly name: string;
  private readonly saved: SavedLists;
  private readonly listeners = new Set<() => void>();
  private changes = 0;
  private isSending = false;
  private isLoading = false;
  private isListFresh = false;
  private turn: Promise<unknown>;

  constructor(
    readonly showId: string | undefined,
    readonly token: string | undefined,
    readonly organisation?: string,
  ) {
    this.name = `usher:door:${showId ?? doorOwner(token, organisation)}`;
    this.saved = new SavedLists(token, organisation);
    if (this.saved.isRefused) this.line = 'unauthorized';
    this.turn = this.restoreList().catch(() => undefined);
  }

  subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  };
  revision = (): number => this.changes;

  /** Oldest first. Read from storage each time, because another tab may add to it. */
  get scans(): Scan[] {
    return readStored<Scan[]>('local', this.name) ?? [];
  }

  labelOf(ticket: DoorTicket): string {
    const category = categoryAt(this.list?.show?.categories ?? [], ticket.categoryIndex)?.name;
    const date = occasionText(ticket.show) ?? (this.list?.show && dateAndVenue(this.list.show));
    return [ticket.test && t`Test`, ticket.title, date, category, seatText(ticket), ticketNumber(ticket.id)].filter(Boolean).join(' · ');
  }

  /** Empty if the list has none. Names are not stored with the scans, so an erased one is gone after the next reload. */
  holderOf(ticketId: string | undefined): string {
    const ticket = this.tickets.get(ticketId ?? '');
    const order = this.orders.get(ticket?.orderId ?? '');
    return ticket ? (nameOn(ticket, order) ?? (holderText(ticket, order) || (ticket.name ?? ''))) : '';
  }

  notesOf(ticketId: string | undefined): string[] {
    const ticket = this.tickets.get(ticketId ?? '');
    return ticket ? notesOn([ticket], this.orders.get(ticket.orderId)) : [];
  }

  /** The name and the answers that are given for this ticket alone. */
  ownAnswersOf(ticket: DoorTicket): string {
    const answers = ticket.transferred ? [] : (ticket.answers ?? this.orders.get(ticket.orderId)?.answers ?? []);
    return answers.filter(({ ticketId }) => ticketId === ticket.id).map((each) => (each.kind === 'name' ? each.answer : answerText(each))).join(' · ');
  }

  /** The holder's other tickets that can admit now. The offline list only knows those of the same order. */
  partyOf(ticketId: string | undefined): DoorTicket[] {
    const ticket = this.tickets.get(ticketId ?? '');
    if (!ticket) return [];
    const others = ticket.others ?? (ticket.transferred ? [] : [...this.tickets.values()].filter((each) => each.orderId === ticket.orderId && each !== ticket && !each.transferred));
    return others.map((each) => this.current(each)).filter((each) => each.status === 'valid' && !pauseOf(each));
  }

  /** The ticket with this device's later scans applied. */
  current(ticket: DoorTicket): DoorTicket {
    let result = this.tickets.get(ticket.id) ?? ticket;
    const dayStart = dayStartOf(result);
    if (result.status === 'admitted' && Date.parse(result.admittedAt ?? '') < dayStart) result = { ...result, status: 'valid' };
    for (const scan of this.scans) {
      if (scan.ticketId !== ticket.id || scan.at < dayStart || (scan.settledAt ?? Infinity) < (this.list?.at ?? 0)) continue;
      if (scan.state !== 'undone' && scan.state !== 'undoing') {
        if (result.status !== 'admitted') result = { ...result, status: 'admitted', scanId: scan.scanId, device: scan.device, admittedAt: new Date(scan.at).toISOString() };
      } else if (result.scanId === scan.scanId) {
        result = { ...result, status: 'valid' };
      }
    }
    return result;
  }

  /** By the list, with this device's later scans. Other doors' scans count once the list is loaded again. */
  attendance(): { admitted: number; sold: number } {
    const scanned = new Set(this.scans.map(({ ticketId }) => ticketId));
    const sold = [...this.tickets.values()].filter(({ status, showId }) => status !== 'void' && (showId ?? this.showId) === this.showId);
    const admitted = sold.filter((ticket) => (scanned.has(ticket.id) ? this.current(ticket) : ticket).status === 'admitted');
    return { admitted: admitted.length, sold: sold.length };
  }

  /** Scans are decided one after the other, in the order in which they were made. */
  check(what: Pick<Scan, 'code' | 'ticketId' | 'codeId' | 'late'>, device: string): Promise<Scan> {
    const scan: Scan = { ...what, scanId: randomId(), at: Date.now(), device, state: 'queued' };
    const decided = this.turn.then(() => this.decide(scan));
    this.turn = decided.catch(() => undefined);
    return decided;
  }

  admitAnyway(scan: Scan): Scan {
    if (this.line === 'unauthorized') return { ...scan, isUncertain: false };
    return this.store({ ...scan, state: 'queued', reason: undefined, isUncertain: false });
  }

  undo(scan: Scan): Scan {
    const undoing = this.store({ ...scan, state: 'undoing', code: undefined, settledAt: undefined });
    void this.sendQueue();
    return undoing;
  }

  dismiss({ scanId }: Scan): void {
    this.save(this.scans.filter((scan) => scan.scanId !== scanId));
  }

  async lookUp(query: string): Promise<DoorTicket[]> {
    this.dropEndedList();
    if (query.includes('@')) {
      const { data } = await send<DoorTicket[]>('POST', '/api/door/look-up', { body: { email: query.trim() }, bearer: this.token, organisation: this.organisation, own: false });
      const found = data.filter((ticket) => ticket.showId === this.showId);
      for (const ticket of found) this.tickets.set(ticket.id, ticket);
      return found;
    }
    const compact = (text: string): string => text.toLowerCase().replace(/[\s,.-]/g, '');
    const wanted = compact(query);
    const isNamed = orderMatcher(query);
    const isOfOrder = ({ orderId, transferred }: DoorTicket): boolean => [this.orders.get(orderId)].some((order) => order && isNamed(transferred ? { ...order, name: '', answers: [] } : order));
    const matches = (ticket: DoorTicket): boolean =>
      isOfOrder(ticket) ||
      compact(ticket.reference ?? '') === wanted ||
      (wanted.length > 5 && ticket.id.includes(wanted)) ||
      compact(`${ticket.section ?? ''}${ticket.row ?? ''}${ticket.seat ?? ''}`).endsWith(wanted) ||
      compact(ticket.title + seatText(ticket)).includes(wanted);
    const listed = (): DoorTicket[] => [...this.tickets.values()].filter(matches);
    // The guest may have bought the ticket a moment ago, a resale's hold may have begun or ended, and a refund may have failed.
    // A large list is reloaded less often.
    const mayReload = this.line === 'online' && Date.now() - (this.list?.at ?? 0) >= list_age_ms_per_ticket * this.tickets.size;
    if (mayReload && (listed().length === 0 || listed().some(({ status, beingRefunded }) => status === 'on_resale' || beingRefunded))) await this.loadList().catch(() => undefined);
    return listed();
  }

  /** Call it every few seconds. */
  async sync(): Promise<void> {
    await this.turn;
    this.dropEndedList();
    await this.sendQueue();
    const isOld = Date.now() - (this.list?.at ?? 0) > list_age_ms_min + list_age_ms_per_ticket * this.tickets.size;
    if (this.isLoading || (this.isListFresh && !isOld && this.line === 'online')) return;
    this.isLoading = true;
    try {
      await this.loadList();
    } catch (error) {
      this.setLine(endsAccess(error) ? 'unauthorized' : 'offline');
    } finally {
      this.isLoading = false;
    }
  }

  private async decide(scan: Scan): Promise<Scan> {
    this.dropEndedList();
    const read = scan.code === undefined ? undefined : readCode(scan.code, []);
    if (read?.fault === 'malformed') return { ...scan, state: 'refused', reason: refusals().malformed };
    const known = read ? { ...scan, ticketId: read.ticketId, codeId: read.codeId } : scan;
    const isPending = this.scans.some((earlier) => isWaiting(earlier) && earlier.ticketId === known.ticketId);
    const otherShow = await this.otherShowOf(known.ticketId ?? '');
    if (otherShow) return { ...known, state: 'refused', reason: t`The ticket is for another show: ${{ show: otherShow }}` };
    const reply = this.line === 'offline' || isPending ? null : await this.post(known, this.showId !== undefined);
    if (this.line === 'unauthorized') return { ...known, state: 'refused', reason: t`This link is revoked, or the session has ended. Waiting scans are kept on this device.` };
    const decided = reply ? this.answered(known, reply, 'refused') : this.decideOffline(known);
    return decided.state === 'refused' ? decided : this.store(decided);
  }

  /**
   * Names the show of a ticket at the door for tickets without a show. Without a show ID the server
   * admits to whichever show is on, so this has to be known before the scan is sent. At a show's
   * door the server refuses the ticket and names its show.
   */
  private async otherShowOf(ticketId: string): Promise<string | null> {
    if (this.showId || this.line === 'offline' || this.tickets.has(ticketId)) return null;
    const read = async <T>(path: string): Promise<T> => (await send<T>('GET', path, { bearer: this.token, organisation: this.organisation, patience_ms: answer_ms_max })).data;
    try {
      const { showId, title } = await read<Ticket>(`/api/tickets/${ticketId}`);
      if (!showId) return null;
      return await read<Dated>(`/api/shows/${showId}`).then((show) => `${title} · ${dateAndVenue(show)}`, () => title);
    } catch (error) {
      if (isTransient(error)) this.setLine('offline');
      return null;
    }
  }

  private decideOffline(scan: Scan): Scan {
    const listed = this.tickets.get(scan.ticketId ?? '');
    const label = listed && this.labelOf(listed);
    const refuse = (reason: string, isUncertain = false): Scan => ({ ...scan, label, state: 'refused', reason, isUncertain });
    const fault = scan.code === undefined ? null : readCode(scan.code, this.list?.keys ?? []).fault;
    if (fault === 'foreign' && !this.list) return refuse(refusals().unchecked, true);
    if (fault) return refuse(refusals()[fault], fault === 'foreign');
    const ticket = this.current(listed ?? { id: scan.ticketId ?? '', title: '', status: 'valid', orderId: '', codeId: '' });
    if (ticket.status === 'admitted') return refuse(alreadyAdmitted(timeText(ticket.admittedAt ?? 0), ticket.device));
    if (!listed) return refuse(refusals().unknown, true);
    if (ticket.codeId !== scan.codeId) return refuse(refusals().replaced, true);
    const pause = pauseOf(ticket);
    if (pause) return refuse(pause, true);
    if (ticket.status === 'void' && ticket.test) return refuse(refusals().test);
    if (ticket.status !== 'valid') return refuse(refusals()[ticket.status], ticket.status === 'on_resale');
    const { from = '', until = '' } = ticket.entry ?? {};
    if (!scan.late && (scan.at < Date.parse(from) || scan.at >= Date.parse(until))) return { ...refuse(t`The ticket admits from ${{ from: timeText(from) }} until ${{ until: timeText(until) }}`), isUntimely: true };
    return { ...scan, label };
  }

  private answered(scan: Scan, { status, body }: Reply, otherwise: 'refused' | 'conflict'): Scan {
    const ticket = body.id ? (body as DoorTicket) : undefined;
    for (const each of ticket ? [ticket, ...(ticket.others ?? [])] : []) this.tickets.set(each.id, each);
    const settled = { ...scan, code: undefined, label: ticket ? this.labelOf(ticket) : scan.label, settledAt: Date.now() };
    if (status === 201) return { ...settled, state: 'admitted' };
    if (status === 204) return { ...settled, state: 'undone' };
    if (otherwise === 'refused' && body.errors?.[0]?.field === 'late') return { ...scan, state: 'refused', reason: body.errors[0].message, isUntimely: true };
    return { ...settled, state: otherwise, reason: body.admittedAt ? alreadyAdmitted(timeText(body.admittedAt), body.device) : body.errors?.[0]?.message };
  }

  private async sendQueue(): Promise<void> {
    if (this.isSending) return;
    this.isSending = true;
    for (let next = this.scans.find(isWaiting); next; next = this.scans.find(isWaiting)) {
      const { scanId, state, ticketId } = next;
      const reply = await (state === 'queued' ? this.post(next) : this.request('DELETE', `/api/check-ins/${ticketId}?scanId=${scanId}`));
      if (!reply) break;
      // It may have been undone meanwhile.
      if (this.scans.some((scan) => scan.scanId === scanId && scan.state === state)) this.store(this.answered(next, reply, 'conflict'));
    }
    this.isSending = false;
  }

  private post({ code, ticketId, codeId, scanId, device, at, late }: Scan, wantsDetails = false): Promise<Reply | null> {
    const what = code === undefined ? { ticketId, codeId } : { code };
    return this.request('POST', '/api/check-ins', { ...what, scanId, device, late, details: wantsDetails || undefined, showId: this.showId, ageMs: Math.max(0, Date.now() - at) });
  }

  /** Null unless the shop itself gave a definite answer. Unlike lib/api.ts, it keeps a refusal's body. */
  private async request(method: string, path: string, content?: object): Promise<Reply | null> {
    const headers = { 'Content-Type': 'application/json', ...languageHeader(), ...(this.token ? { Authorization: `Bearer ${this.token}` } : {}), ...(this.organisation ? { 'Usher-Organisation': this.organisation } : {}) };
    try {
      const response = await fetch(path, { method, headers, body: JSON.stringify(content), signal: AbortSignal.timeout(answer_ms_max) });
      const { status } = response;
      const body = status === 204 ? {} : ((await response.json()) as Reply['body']);
      // A member who is locked out has learned nothing about the ticket, so the scan keeps waiting.
      const isLockedOut = status === 401 || isLockout(body.errors);
      const isDefinite = [201, 204].includes(status) || ([400, 403, 404, 409, 410].includes(status) && body.errors !== undefined && !isLockedOut);
      this.setLine(isDefinite ? 'online' : isLockedOut ? 'unauthorized' : 'offline');
      return isDefinite ? { status, body } : null;
    } catch {
      this.setLine('offline');
      return null;
    }
  }

  private async loadList(): Promise<void> {
    const list: List = { at: Date.now(), tickets: [], keys: [] };
    const options = { bearer: this.token, organisation: this.organisation };
    list.tickets = await readAll<DoorTicket>(`/api/door/lists/${this.showId ?? 'standalone'}`, options, () => this.setLine('online'));
    // The door works without names, as it must during an upgrade.
    if (this.showId) list.names = await readNames(this.showId, options).catch((error: unknown) => {
      if (endsAccess(error)) throw error;
      return this.list?.names;
    });
    list.keys = (await send<TicketKeys>('GET', '/api/ticket-keys', options)).data.keys;
    if (this.showId) list.show = await send<List['show']>('GET', `/api/shows/${this.showId}`, options).then(({ data }) => data, () => this.list?.show);
    await this.saved.write(this.name, list).catch(() => undefined);
    if (this.saved.isRefused) return; // since the list was read
    this.isListFresh = true;
    this.adopt(list);
    this.save(this.scans.filter((scan, i, all) => scan.state === 'conflict' || (scan.settledAt ?? Infinity) >= list.at || i >= all.length - settled_scans_kept));
  }

  private async restoreList(): Promise<void> {
    const stored = await this.saved.read<List>(this.name);
    if (stored) this.adopt(stored);
  }

  /** Another tab may have been refused. */
  private dropEndedList(): void {
    if (this.saved.isRefused) this.setLine('unauthorized');
    if (!this.list || !isExpired(this.list.at)) return;
    this.adopt(undefined);
    void this.saved.prune().catch(() => undefined);
  }

  private adopt(list: List | undefined): void {
    this.list = list;
    this.tickets = new Map(list?.tickets.map((ticket) => [ticket.id, ticket]));
    this.orders = byOrder(list?.names ?? []);
    this.notify();
  }

  private store(scan: Scan): Scan {
    const { scans } = this;
    const index = scans.findIndex(({ scanId }) => scanId === scan.scanId);
    scans[index < 0 ? scans.length : index] = scan;
    this.save(scans);
    return scan;
  }

  private save(scans: Scan[]): void {
    writeStored('local', this.name, scans);
    this.notify();
  }

  /** Only an answer of the shop ends a refusal. Losing the connection does not. */
  private setLine(line: Door['line']): void {
    if (line === 'online') this.saved.accept();
    if (line === this.line || (line === 'offline' && this.line === 'unauthorized')) return;
    this.line = line;
    if (line === 'unauthorized') {
      void this.saved.refuse();
      this.adopt(undefined);
    }
    this.notify();
  }

  private notify(): void {
    ++this.changes;
    for (const listener of this.listeners) listener();
  }
}
