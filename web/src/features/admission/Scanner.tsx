// The scanner: verdict, camera, hand scanner, look-up, conflicts and recent scans.
import { plural, t } from '@lingui/core/macro';
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, Notice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { formatCount } from '@/lib/format';
import { keepPageOffline } from '@/lib/offline';
import type { DoorTicket } from '@/lib/schema';
import { readStored, writeStored } from '@/lib/storage';
import { dateAndVenue } from '@/lib/venueTime';
import css from './admission.module.css';
import { Camera } from './Camera';
import { Door, isWaiting, pauseOf, randomId, type Scan, timeText } from './door';
import { PressedKeys, scannedCode } from './keyboard';
import { Party } from './Party';
import { allowSound, signal } from './signal';

const verdicts = () => ({
  admitted: t`Admitted`,
  queued: t`Admitted offline`,
  refused: t`Refused`,
  undone: t`Scan undone`,
  undoing: t`Undone offline`,
  conflict: t`Conflict`,
});

const ticketStates = () => ({ valid: t`Not checked in`, admitted: t`Checked in`, on_resale: t`Offered for resale`, void: t`Void` });

const sync_ms = 3_000;
const rows_shown = 10;
const device_storage = 'usher:scanner';
const signal_storage = 'usher:scanner-signals';

const admits = ({ state }: Scan): boolean => state === 'admitted' || state === 'queued';

interface Props {
  showId: string | undefined;
  token: string | undefined;
  organisation: string | undefined;
  change: ReactNode;
}

export function Scanner({ showId, token, organisation, change }: Props): ReactNode {
  const [door] = useState(() => new Door(showId, token, organisation));
  useSyncExternalStore(door.subscribe, door.revision);
  const [device, setDevice] = useState(() => readStored<string>('local', device_storage) ?? t`Scanner ${{ id: randomId().slice(0, 4) }}`);
  const [last, setLast] = useState<Scan>();
  const [hasCamera, setHasCamera] = useState(false);
  const [hasSignals, setHasSignals] = useState(() => readStored<boolean>('local', signal_storage) ?? true);
  const [pressed] = useState(() => new PressedKeys());
  useEffect(() => writeStored('local', device_storage, device), [device]);
  useEffect(() => writeStored('local', signal_storage, hasSignals), [hasSignals]);
  useEffect(() => {
    const note = (event: KeyboardEvent): void => pressed.note(event);
    document.addEventListener('keydown', note);
    return () => document.removeEventListener('keydown', note);
  }, [pressed]);
  useEffect(() => {
    keepPageOffline();
    void door.sync();
    const timer = setInterval(() => void door.sync(), sync_ms);
    return () => clearInterval(timer);
  }, [door]);

  const check = (what: Parameters<Door['check']>[0]): void => {
    setLast(undefined);
    if (hasSignals) allowSound();
    void door.check(what, device.replace(/\p{C}/gu, '').trim()).then((scan) => {
      setLast(scan);
      if (hasSignals) signal(admits(scan) ? 'admitted' : 'refused');
    });
  };
  const codeIn = (typed: string): string | undefined => scannedCode(typed, pressed.take(), door.list?.keys ?? []);
  const toggleCamera = (): void => {
    if (hasSignals) allowSound();
    setHasCamera(!hasCamera);
  };
  const undo = (scan: Scan): void => setLast(door.undo(scan));
  const { scans, list, line } = door;
  const shown = scans.find(({ scanId }) => scanId === last?.scanId) ?? last;
  const conflicts = scans.filter(({ state }) => state === 'conflict');
  const recent = scans.filter(admits).slice(-rows_shown).reverse();
  const waiting = scans.filter(isWaiting).length;
  const { admitted, sold: soldCount } = door.attendance();
  const sold = formatCount(soldCount);
  return (
    <>
      <div className={css.stack}>
        <div>
          <p className={css.name} dir="auto">
            {showId ? list?.show?.title : t`Tickets without a show`}
          </p>
          {list?.show && <p>{dateAndVenue(list.show)}</p>}
          {change}
        </div>
        {list && <p className={css.count}>{plural(admitted, { one: `# of ${sold} is in`, other: `# of ${sold} are in` })}</p>}
        <p className="soft">
          <strong>{line === 'offline' ? t`Offline` : t`Online`}</strong>
          {waiting > 0 && ` · ${plural({ count: waiting }, { one: '# waiting to be sent', other: '# waiting to be sent' })}`} · {list ? t`Offline list: ${{ count: sold }} sold, as of ${{ time: timeText(list.at) }}` : t`The offline list is not loaded yet`}
        </p>
        {line === 'unauthorized' && <Notice tone="bad">{t`This link is revoked, or the session has ended. Waiting scans are kept on this device.`}</Notice>}
        {hasCamera && <Camera onCode={(code) => check({ code })} />}
        <div role="alert">{shown && <Verdict key={shown.scanId} scan={shown} holder={door.holderOf(shown.ticketId)} notes={door.notesOf(shown.ticketId)} undo={undo} admit={() => (shown.isUntimely ? check({ code: shown.code, ticketId: shown.ticketId, codeId: shown.codeId, late: true }) : setLast(door.admitAnyway(shown)))} />}</div>
        {shown && admits(shown) && <Party key={shown.scanId} door={door} scan={shown} />}
        <Button look={hasCamera ? 'plain' : 'primary'} onClick={toggleCamera}>
          {hasCamera ? t`Stop the camera` : t`Use the camera`}
        </Button>
        <CodeInput onCode={(typed) => check({ code: codeIn(typed) ?? typed })} />
      </div>
      {conflicts.length > 0 && (
        <Section title={t`Conflicts (${{ count: conflicts.length }})`}>
          <ul className={css.rows}>
            {conflicts.map((scan) => (
              <Row key={scan.scanId} lines={[door.holderOf(scan.ticketId), scan.label ?? scan.ticketId, t`Admitted offline at ${{ time: timeText(scan.at) }} by ${{ device: scan.device }}`, scan.reason]}>
                <Button onClick={() => door.dismiss(scan)}>{t`Dismiss`}</Button>
              </Row>
            ))}
          </ul>
        </Section>
      )}
      {line !== 'unauthorized' && <LookUp door={door} codeIn={codeIn} check={check} undo={undo} />}
      {recent.length > 0 && (
        <Section title={t`Recent scans`}>
          <ul className={css.rows}>
            {recent.map((scan) => (
              <Row key={scan.scanId} lines={[door.holderOf(scan.ticketId), scan.label ?? scan.ticketId, timeText(scan.at)]}>
                <Button onClick={() => undo(scan)}>{t`Undo`}</Button>
              </Row>
            ))}
          </ul>
        </Section>
      )}
      <Field label={t`Name of this scanner`} maxLength={60} value={device} onChange={(event) => setDevice(event.target.value)} />
      <label>
        <input type="checkbox" checked={hasSignals} onChange={(event) => setHasSignals(event.target.checked)} /> <span>{t`Sound and vibration`}</span>
      </label>
    </>
  );
}

function Verdict({ scan, holder, notes, undo, admit }: { scan: Scan; holder: string; notes: string[]; undo: (scan: Scan) => void; admit: () => void }): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => void box.current?.scrollIntoView({ block: 'nearest' }), []);
  return (
    <div ref={box} className={css.verdict} data-state={scan.state}>
      <p className={css.word}>{verdicts()[scan.state]}</p>
      {scan.reason && <p>{scan.reason}</p>}
      {holder && <p className={css.name} dir="auto">{holder}</p>}
      {scan.label && <p dir="auto">{scan.label}</p>}
      {notes.length > 0 && <p dir="auto"><strong>{notes.join(' · ')}</strong></p>}
      {admits(scan) && <Button onClick={() => undo(scan)}>{t`Undo`}</Button>}
      {(scan.isUncertain === true || scan.isUntimely) && <Button onClick={admit}>{t`Admit anyway`}</Button>}
    </div>
  );
}

// A hand scanner types the code and Enter. Typing outside any field lands here, so that its Enter
// never presses a button.
function CodeInput({ onCode }: { onCode: (code: string) => void }): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const capture = (event: KeyboardEvent): void => {
      const isTyping = /^[\p{L}\d]$/u.test(event.key) && !event.ctrlKey && !event.metaKey && !event.altKey;
      if (isTyping && !(event.target instanceof HTMLInputElement && event.target.type !== 'checkbox')) box.current?.querySelector('input')?.focus();
    };
    document.addEventListener('keydown', capture);
    return () => document.removeEventListener('keydown', capture);
  }, []);
  const submit = (): void => {
    const input = box.current?.querySelector('input');
    if (!input?.value.trim()) return;
    onCode(input.value);
    input.value = '';
  };
  return (
    <div ref={box} className={css.inline}>
      <Form label={t`Check`} error={null} onSubmit={submit}>
        <Field label={t`Ticket code`} autoComplete="off" spellCheck={false} />
        <Button type="submit">{t`Check`}</Button>
      </Form>
    </div>
  );
}

interface LookUpProps {
  door: Door;
  codeIn: (typed: string) => string | undefined;
  check: (what: Parameters<Door['check']>[0]) => void;
  undo: (scan: Scan) => void;
}

function LookUp({ door, codeIn, check, undo }: LookUpProps): ReactNode {
  const [query, setQuery] = useState('');
  const { mutate, data, error, isPending } = useMutation({ mutationFn: () => door.lookUp(query) });
  // After a look-up, a hand scanner types into this field.
  const submit = (): void => {
    const code = codeIn(query);
    if (!code) return mutate();
    setQuery('');
    check({ code });
  };
  const scanOf = (ticket: DoorTicket): Scan => ({ scanId: ticket.scanId ?? '', ticketId: ticket.id, at: Date.parse(ticket.admittedAt ?? ''), device: ticket.device ?? '', state: 'admitted', label: door.labelOf(ticket) });
  return (
    <Section title={t`Look up`}>
      <div className={css.inline}>
        <Form label={t`Look up`} error={null} onSubmit={submit}>
          <Field label={t`Name, door reference, e-mail, number or seat`} autoComplete="off" autoCapitalize="none" value={query} onChange={(event) => setQuery(event.target.value)} />
          <Button type="submit" busy={isPending}>
            {t`Look up`}
          </Button>
        </Form>
      </div>
      <p className="soft" role="status">
        {data?.length === 0
          ? t`No ticket matches.`
          : (data?.length ?? 0) > rows_shown ? t`More tickets match. Type more to narrow them down.` : t`Compare the door reference with the one on the guest’s ticket. Names, numbers and seats are not secret. E-mail needs a connection.`}
      </p>
      <ErrorNotice error={error} />
      <ul className={css.rows}>
        {data
          ?.slice(0, rows_shown)
          .map((ticket) => door.current(ticket))
          .map((ticket) => (
            <Row key={ticket.id} lines={[door.holderOf(ticket.id), door.labelOf(ticket), ticket.reference && t`Door reference: ${{ reference: ticket.reference }}`, pauseOf(ticket) ?? ticketStates()[ticket.status]]}>
              {/* The second click of a double click would refuse the guest, or undo the first. */}
              {ticket.status === 'admitted' && <Button onClick={({ detail }) => detail < 2 && undo(scanOf(ticket))}>{t`Undo`}</Button>}
              {(ticket.status === 'valid' || ticket.status === 'on_resale') && !pauseOf(ticket) && <Button onClick={({ detail }) => detail < 2 && check({ ticketId: ticket.id, codeId: ticket.codeId })}>{t`Admit`}</Button>}
            </Row>
          ))}
      </ul>
    </Section>
  );
}

export function Row({ lines, children }: { lines: (string | undefined)[]; children: ReactNode }): ReactNode {
  return (
    <li>
      <div>
        {lines.filter(Boolean).map((line, index) => (
          <p key={index} className={index > 0 ? 'soft' : undefined} dir="auto">
            {line}
          </p>
        ))}
      </div>
      {children}
    </li>
  );
}
