// A hall on one canvas, however many seats it has, for pointer and keyboard.
import { t } from '@lingui/core/macro';
import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from 'react';
import { Button } from '@/components/Button';
import css from '../shows.module.css';
import { contains } from './areas';
import { colourOf, drawHall, isInView } from './draw';
import { type Hall, neighbour, pitch, type Point, type Seat, seatAt, type SeatState, stageSide } from './hall';
import { kind_signs, kindNames, nameWithKind } from './kinds';
import { useGestures, useView } from './useView';

const seatStates = () => ({ free: t`available`, taken: t`taken`, chosen: t`chosen`, held: t`house seat` });

export const arrows: Record<string, Point> = { ArrowLeft: { x: -1, y: 0 }, ArrowRight: { x: 1, y: 0 }, ArrowUp: { x: 0, y: -1 }, ArrowDown: { x: 0, y: 1 } };
export const zoom_step = 1.8;
export const zoomKeys: Record<string, number> = { '+': zoom_step, '=': zoom_step, '-': 1 / zoom_step };
// Below these scales a seat is too small to hit, and a tap zooms in instead.
const touch_scale_min = 2.4;
const mouse_scale_min = 0.9;
const close_scale = 3.4;

export interface SeatChoice {
  hall: Hall;
  legend: string[]; // by category of the hall; empty for one that is not for sale
  stateOf: (seat: Seat) => SeatState;
  onToggle?: (seat: Seat) => void;
  onStanding?: (category: string) => void; // a standing area was tapped
}

/** An outline is a held seat on a seller's map, and a resale on a buyer's. `hasHeld` and `hasResales` explain it. */
export function SeatMap({ hall, legend, stateOf, onToggle, onStanding, hasHeld = false, hasResales = false }: SeatChoice & { hasHeld?: boolean; hasResales?: boolean }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const helpId = useId();
  const stage = useMemo(() => stageSide(hall), [hall]);
  const viewport = useView(canvas, hall);
  const { view, move } = viewport;
  const [cursorIndex, setCursor] = useState(-1);
  const cursor = hall.places[cursorIndex];
  useEffect(() => {
    const draw = () => canvas.current && drawHall(canvas.current, hall, view, stateOf, cursor);
    const frame = requestAnimationFrame(draw);
    const theme = new MutationObserver(draw);
    theme.observe(document.documentElement, { attributes: true });
    return () => {
      cancelAnimationFrame(frame);
      theme.disconnect();
    };
  }, [hall, view, stateOf, cursor]);

  const zoom = (factor: number) => move(({ scale }) => ({ scale: scale * factor }));
  const gestures = useGestures(viewport, (at, isTouch) => {
    const standing = hall.areas.find((area) => area.kind === 'standing' && contains(area, at));
    if (standing && onStanding && !seatAt(hall, at)) return onStanding(standing.text);
    if (view.scale < (isTouch ? touch_scale_min : mouse_scale_min)) return move(({ scale }) => ({ ...at, scale: Math.min(close_scale, scale * 8) }));
    const seat = seatAt(hall, at);
    if (!seat) return;
    setCursor(seat.index);
    onToggle?.(seat);
  });
  const goTo = (seat: Seat | undefined) => {
    if (!seat) return;
    setCursor(seat.index);
    if (view.scale < mouse_scale_min) move(() => ({ x: seat.x, y: seat.y, scale: close_scale }));
    else if (!isInView(seat, view, -pitch)) move(() => ({ x: seat.x, y: seat.y }));
  };
  const standingOf = (seat: Seat) => {
    const state = stateOf(seat);
    return state === 'resale' ? t`Resale` : legend[seat.category] === '' ? t`not for sale` : `${legend[seat.category]}, ${seatStates()[state]}`;
  };
  const freeAfter = (index: number) => hall.places.find((seat) => seat && seat.index > index && stateOf(seat) === 'free');
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const [way, factor] = [arrows[event.key], zoomKeys[event.key]];
    if (way) goTo(cursor ? neighbour(hall, cursor, way) : (freeAfter(-1) ?? hall.seats[0]));
    else if (factor) zoom(factor);
    else if (event.key.toLowerCase() === 'n') goTo(freeAfter(cursorIndex) ?? freeAfter(-1));
    else if (cursor && (event.key === 'Enter' || event.key === ' ')) onToggle?.(cursor);
    else return;
    event.preventDefault();
  };

  return (
    <div className={css.stack}>
      <ul className={css.legend}>
        {legend.map((name, category) => name && (
          <li key={name}>
            <span className={css.swatch} style={{ background: colourOf(category) }} /> <bdi>{name}</bdi>
          </li>
        ))}
        {hall.kinds.map((kind) => (
          <li key={kind}>
            <span aria-hidden="true">{kind_signs[kind]}</span> <span>{kindNames()[kind]}</span>
          </li>
        ))}
        {(hasHeld || hasResales) && (
          <li>
            <span aria-hidden="true">○</span> <span>{hasHeld ? t`House seat` : t`Resale`}</span>
          </li>
        )}
      </ul>
      <div className={css.hall}>
        {stage && <p className={css.stage} data-side={stage}>{t`Stage`}</p>}
        {/* eslint-disable-next-line jsx-a11y/no-interactive-element-to-noninteractive-role -- makes screen readers pass on the arrow keys */}
        <canvas ref={canvas} role="application" className={css.map} data-whole={viewport.isWhole} tabIndex={0} aria-label={t`Seat map`} aria-describedby={helpId} onKeyDown={onKeyDown} {...gestures} />
      </div>
      <div className={css.row}>
        <Button onClick={() => zoom(zoom_step)}>{t`Zoom in`}</Button>
        <Button onClick={() => zoom(1 / zoom_step)}>{t`Zoom out`}</Button>
        <Button onClick={() => zoom(0)}>{t`Reset`}</Button>
        <p role="status">{cursor && (cursor.kind === 'unsold' && stateOf(cursor) !== 'chosen' ? nameWithKind(cursor) : `${nameWithKind(cursor)}: ${standingOf(cursor)}`)}</p>
      </div>
      <p id={helpId} className={css.small}>
        {onToggle && t`Tap to zoom in and choose, drag to move. By keyboard: arrows move, N finds the next free seat, Enter chooses, + and − zoom.`}
      </p>
    </div>
  );
}
