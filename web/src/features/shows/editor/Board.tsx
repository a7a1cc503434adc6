// The editor's canvas. A dragged piece lies on a second canvas, which is moved and not redrawn.
import { t } from '@lingui/core/macro';
import {
  type KeyboardEvent,
  type PointerEvent,
  type ReactNode,
  useEffect,
  useId,
  useMemo,
  useRef,
  useState,
} from 'react';
import { Button } from '@/components/Button';
import { contains } from '../map/areas';
import { drawHall, isInView, type View } from '../map/draw';
import {
  type Box,
  cover,
  emptyBox,
  type Hall,
  neighbour,
  pitch,
  type Point,
  type Seat,
  seatAt,
  type SeatState,
} from '../map/hall';
import { nameWithKind } from '../map/kinds';
import { arrows, zoom_step, zoomKeys } from '../map/SeatMap';
import { type Handlers, pointOf, useGestures, useView } from '../map/useView';
import { areaOf, type Drawing, hallOf, type Piece } from './drawing';
import css from './editor.module.css';

export type Tool = 'move' | 'seats';

const grid = pitch / 2;
const turn_step = 15;
const room_min = { x: 12 * pitch, y: 9 * pitch }; // from the middle to the edge of a small hall
const room_around = 2 * pitch;

interface Props {
  drawing: Drawing;
  categories: string[];
  tool: Tool;
  chosen: Piece | undefined;
  stateOf: (seat: Seat) => SeatState;
  onChoose: (piece: Piece | undefined) => void;
  onChange: (change: Partial<Piece>) => void; // of the chosen piece
  onToggle: (seats: Seat[]) => void; // none, if the floor was clicked
}

interface Drag {
  pointer: number;
  from: Point;
  to: Point;
}

function boxOf(points: Point[]): Box {
  const box = emptyBox();
  for (const point of points) cover(box, point);
  return box;
}

const widened = ({ left, right, top, bottom }: Box, by: number): Box => ({
  left: left - by,
  right: right + by,
  top: top - by,
  bottom: bottom + by,
});

const isIn = (box: Box, { x, y }: Point): boolean =>
  x >= box.left && x <= box.right && y >= box.top && y <= box.bottom;

function roomFor(hall: Hall): Box {
  const [x, y] = [(hall.left + hall.right) / 2 || 0, (hall.top + hall.bottom) / 2 || 0];
  const room = widened(hall, room_around);
  for (const side of [-1, 1]) cover(room, { x: x + side * room_min.x, y: y + side * room_min.y });
  return room;
}

/** Seats come before areas, and of several areas the smallest wins. */
function pieceAt(drawing: Drawing, hall: Hall, at: Point): Piece | undefined {
  const section = seatAt(hall, at)?.row.section;
  const seated = (found = section): Piece | undefined =>
    drawing.find(({ text, rows }) => rows.length > 0 && text === found?.name);
  const areas = drawing.filter((piece) => {
    const area = areaOf(piece);
    return area && contains(area, at);
  });
  areas.sort((a, b) => a.width * a.height - b.width * b.height);
  return seated() ?? seated(hall.sections.find((each) => isIn(each, at))) ?? areas[0];
}

const offsetOf = ({ from, to }: Drag): Point => ({
  x: Math.round((to.x - from.x) / grid) * grid,
  y: Math.round((to.y - from.y) / grid) * grid,
});

function Frame({ box, view }: { box: Box; view: View }): ReactNode {
  const style = {
    left: (box.left - view.x) * view.scale + view.width / 2,
    top: (box.top - view.y) * view.scale + view.height / 2,
    width: (box.right - box.left) * view.scale,
    height: (box.bottom - box.top) * view.scale,
  };
  return <div className={css.frame} style={style} />;
}

export function Board({ drawing, categories, tool, chosen, stateOf, ...on }: Props): ReactNode {
  const [canvas, lifted] = [useRef<HTMLCanvasElement>(null), useRef<HTMLCanvasElement>(null)];
  const helpId = useId();
  const hall = useMemo(() => hallOf(drawing, categories), [drawing, categories]);
  const viewport = useView(
    canvas,
    useMemo(() => roomFor(hall), [hall]),
  );
  const { view, move } = viewport;
  const [drag, setDrag] = useState<Drag>();
  const [cursorId, setCursor] = useState<number>();
  const moved = tool === 'move' ? chosen : undefined;
  const own = useMemo(() => hallOf(moved ? [moved] : [], categories), [moved, categories]);
  const rest = useMemo(
    () =>
      hallOf(
        drawing.filter((piece) => piece !== moved),
        categories,
      ),
    [drawing, moved, categories],
  );
  const cursor = tool === 'seats' ? hall.seats.find(({ index }) => index === cursorId) : undefined;

  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      if (canvas.current) drawHall(canvas.current, rest, view, stateOf, cursor);
      if (lifted.current) drawHall(lifted.current, own, view, stateOf, undefined);
    });
    return () => cancelAnimationFrame(frame);
  }, [canvas, lifted, rest, own, view, stateOf, cursor]);

  const finish = (ended: Drag): void => {
    const { x, y } = offsetOf(ended);
    const isClick = x === 0 && y === 0;
    if (moved && !isClick) on.onChange({ x: moved.x + x, y: moved.y + y });
    if (tool !== 'seats') return;
    const frame = widened(boxOf([ended.from, ended.to]), pitch / 4);
    on.onToggle(
      isClick
        ? [seatAt(hall, ended.to) ?? []].flat()
        : hall.seats.filter((seat) => isIn(frame, seat)),
    );
  };
  const panning = useGestures(viewport, () => on.onChoose(undefined));
  const isOwn = (event: PointerEvent): boolean => drag?.pointer === event.pointerId;
  const pointer: Handlers = {
    onPointerDown(event) {
      if (event.button !== 0 || drag) return;
      canvas.current?.focus({ preventScroll: true }); // which applies what was typed into a field
      const at = pointOf(event, view);
      const piece = tool === 'move' && pieceAt(drawing, hall, at);
      if (piece === undefined) return panning.onPointerDown(event);
      if (piece) on.onChoose(piece);
      event.currentTarget.setPointerCapture(event.pointerId);
      setDrag({ pointer: event.pointerId, from: at, to: at });
    },
    onPointerMove: (event) =>
      drag && isOwn(event)
        ? setDrag({ ...drag, to: pointOf(event, view) })
        : panning.onPointerMove(event),
    onPointerUp(event) {
      if (!drag || !isOwn(event)) return panning.onPointerUp(event);
      setDrag(undefined);
      finish({ ...drag, to: pointOf(event, view) });
    },
    onPointerCancel: (event) =>
      isOwn(event) ? setDrag(undefined) : panning.onPointerCancel(event),
  };

  const zoom = (factor: number): void => move(({ scale }) => ({ scale: scale * factor }));
  const goTo = (seat: Seat | undefined, selects: boolean): void => {
    if (!seat) return;
    setCursor(seat.index);
    if (selects && stateOf(seat) !== 'chosen') on.onToggle([seat]);
    if (!isInView(seat, view, -pitch)) move(() => ({ x: seat.x, y: seat.y }));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const [way, factor, key] = [arrows[event.key], zoomKeys[event.key], event.key.toLowerCase()];
    const step = event.shiftKey ? 10 * grid : grid;
    if (factor) zoom(factor);
    else if (way && tool === 'seats')
      goTo(cursor ? neighbour(hall, cursor, way) : hall.seats[0], event.shiftKey);
    else if (way && moved) on.onChange({ x: moved.x + way.x * step, y: moved.y + way.y * step });
    else if (cursor && (key === ' ' || key === 'enter')) on.onToggle([cursor]);
    else if (key === 'r' && moved)
      on.onChange({
        rotation: (moved.rotation + (event.shiftKey ? 360 - turn_step : turn_step)) % 360,
      });
    else if (key === 'n' && tool === 'move')
      on.onChoose(drawing[(drawing.findIndex((piece) => piece === moved) + 1) % drawing.length]);
    else return;
    event.preventDefault();
  };

  const offset = moved && drag ? offsetOf(drag) : { x: 0, y: 0 };
  const translate = `${offset.x * view.scale}px ${offset.y * view.scale}px`;
  return (
    <div className={css.stack}>
      <div className={css.board} data-tool={tool}>
        <canvas
          ref={canvas}
          // eslint-disable-next-line jsx-a11y/no-interactive-element-to-noninteractive-role -- makes screen readers pass on the arrow keys
          role="application"
          tabIndex={0}
          aria-label={t`Drawing of the hall`}
          aria-describedby={helpId}
          onKeyDown={onKeyDown}
          {...pointer}
        />
        <div className={css.lifted} style={{ translate }}>
          <canvas ref={lifted} aria-hidden="true" />
          {moved && <Frame box={widened(own, 0.7 * pitch)} view={view} />}
          {tool === 'seats' && drag && <Frame box={boxOf([drag.from, drag.to])} view={view} />}
        </div>
      </div>
      <div className={css.buttons}>
        <Button onClick={() => zoom(zoom_step)}>{t`Zoom in`}</Button>
        <Button onClick={() => zoom(1 / zoom_step)}>{t`Zoom out`}</Button>
        <p role="status">
          {cursor
            ? `${nameWithKind(cursor)}: ${stateOf(cursor) === 'chosen' ? t`chosen` : categories[cursor.category]}`
            : moved?.text}
        </p>
      </div>
      <p id={helpId} className={css.small}>
        {tool === 'move'
          ? t`Drag a part to move it, or the floor to look around. By keyboard: N chooses the next part, arrows move it, R turns it, Delete removes it, and Ctrl+Z undoes.`
          : t`By keyboard: arrows go from seat to seat, Space selects, and Shift with an arrow selects the next seat.`}
      </p>
    </div>
  );
}
