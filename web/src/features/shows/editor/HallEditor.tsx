// The tools, the canvas and the fields with which a hall is drawn.
import { plural, t } from '@lingui/core/macro';
import { type KeyboardEvent, type ReactNode, useCallback, useMemo, useState } from 'react';
import { Button } from '@/components/Button';
import { Check } from '@/components/Check';
import { Notice } from '@/components/Notice';
import { Select } from '@/components/Select';
import { formatCount } from '@/lib/format';
import { colourOf } from '../map/draw';
import type { Seat, SeatState } from '../map/hall';
import shows from '../shows.module.css';
import { Board, type Tool } from './Board';
import { lockedSeats } from './checks';
import {
  categoriesOf,
  type Drawing,
  type DrawnRow,
  type DrawnSeat,
  type Piece,
  replaced,
  seatsOf,
  withSeats,
} from './drawing';
import css from './editor.module.css';
import { PieceFields } from './PieceFields';
import { duplicate, pieceFor, pieceNames } from './pieces';
import { SeatFields } from './SeatFields';
import type { Editing } from './useDrawing';

/** `known` are categories that seats can be given, besides those in the drawing. */
export function HallEditor({ editing, known }: { editing: Editing; known: string[] }): ReactNode {
  const { drawing, locks, edit, undo, redo } = editing;
  const [tool, setTool] = useState<Tool>('move');
  const [chosenId, setChosen] = useState<number>();
  const [selected, setSelected] = useState<ReadonlySet<number>>(new Set());
  const [refusal, setRefusal] = useState<{ of: Drawing; text: string | undefined }>();
  const categories = useMemo(
    () => [...new Set([...known, ...categoriesOf(drawing)])],
    [known, drawing],
  );
  const taken = useMemo(
    () => new Set([...lockedSeats(drawing, locks).values()].map(({ id }) => id)),
    [drawing, locks],
  );
  const stateOf = useCallback(
    ({ index }: Seat): SeatState =>
      tool === 'seats' && selected.has(index) ? 'chosen' : taken.has(index) ? 'taken' : 'free',
    [tool, selected, taken],
  );
  const chosen = drawing.find(({ id }) => id === chosenId);
  const seats = drawing.flatMap(seatsOf);
  const counts = categories.map((name) => ({
    name,
    count: seats.filter(({ category }) => category === name).length,
  }));
  const [usual] = [...counts].sort((a, b) => b.count - a.count);

  const act = (next: Drawing): void => setRefusal({ of: drawing, text: edit(next) });
  const withPiece = (change: Partial<Piece>): Drawing =>
    chosen ? replaced(drawing, { ...chosen, ...change }) : drawing;
  const withSelected = (change: Partial<DrawnSeat> | undefined): Drawing =>
    withSeats(drawing, (seat) => (selected.has(seat.id) ? change && { ...seat, ...change } : seat));
  const add = (piece: Piece): void => {
    act([...drawing, piece]);
    setChosen(piece.id);
    setTool('move');
  };
  const remove = (): void => {
    if (tool === 'seats') act(withSelected(undefined));
    else if (chosen) act(drawing.filter((piece) => piece !== chosen));
  };
  const toggle = (some: Seat[]): void => {
    const next = new Set(some.length > 0 ? selected : []);
    const adds = some.some(({ index }) => !next.has(index));
    for (const { index } of some) next[adds ? 'add' : 'delete'](index);
    setSelected(next);
  };
  const selectRows = (rows: DrawnRow[]): void => {
    setSelected(new Set(rows.flatMap((row) => row.seats.map(({ id }) => id))));
    setTool('seats');
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.target instanceof HTMLInputElement && event.target.type === 'text') return;
    const key = `${event.ctrlKey || event.metaKey ? '^' : ''}${event.key.toLowerCase()}`;
    const isOnCanvas = event.target instanceof HTMLCanvasElement;
    if (key === '^y' || (key === '^z' && event.shiftKey)) redo?.();
    else if (key === '^z') undo?.();
    else if (key === '^d' && chosen) add(duplicate(drawing, chosen));
    else if (isOnCanvas && (key === 'delete' || key === 'backspace')) remove();
    else return;
    event.preventDefault();
  };

  const names = pieceNames();
  const nameOf = ({ kind, text }: Piece): string => text || names[kind];
  return (
    // eslint-disable-next-line jsx-a11y/no-static-element-interactions -- shortcuts of the controls within
    <div className={css.editor} onKeyDown={onKeyDown}>
      <div role="group" aria-label={t`Add to the hall`} className={css.buttons}>
        {(Object.keys(names) as Piece['kind'][]).map((kind) => (
          <Button
            key={kind}
            aria-label={t`Add: ${{ part: names[kind] }}`}
            onClick={() => add(pieceFor(drawing, kind, usual?.name ?? t`Standard`))}
          >
            + {names[kind]}
          </Button>
        ))}
        <Button look="quiet" aria-disabled={!undo} onClick={undo}>{t`Undo`}</Button>
        <Button look="quiet" aria-disabled={!redo} onClick={redo}>{t`Redo`}</Button>
      </div>
      <div className={css.panes}>
        <div className={css.canvasPane}>
          <ul className={shows.legend}>
            <li>
              <strong>
                {plural({ count: seats.length }, { one: '# seat', other: '# seats' })}
              </strong>
            </li>
            {counts.map(({ name, count }, i) => (
              <li key={name}>
                <span className={shows.swatch} style={{ background: colourOf(i) }} />{' '}
                <bdi>{name}</bdi>: {formatCount(count)}
              </li>
            ))}
            {taken.size > 0 && <li>{t`Small grey seats are sold or reserved.`}</li>}
          </ul>
          <Board
            {...{ drawing, categories, tool, chosen, stateOf }}
            onChoose={(piece) => setChosen(piece?.id)}
            onChange={(change) => act(withPiece(change))}
            onToggle={toggle}
          />
        </div>
        <div className={css.stack}>
          <div role="radiogroup" aria-label={t`Tool`} className={css.buttons}>
            <Check
              type="radio"
              name="tool"
              checked={tool === 'move'}
              onChange={() => setTool('move')}
            >{t`Arrange`}</Check>
            <Check
              type="radio"
              name="tool"
              checked={tool === 'seats'}
              onChange={() => setTool('seats')}
            >{t`Select seats`}</Check>
          </div>
          {refusal?.of === drawing && refusal.text && <Notice tone="bad">{refusal.text}</Notice>}
          {tool === 'seats' && (
            <SeatFields
              seats={seats.filter(({ id }) => selected.has(id))}
              categories={categories}
              change={(change) => edit(withSelected(change))}
              act={(change) => act(withSelected(change))}
              onClear={() => setSelected(new Set())}
            />
          )}
          {tool === 'move' && drawing.length === 0 && (
            <p className="soft">{t`Begin with the stage and a block of rows.`}</p>
          )}
          {tool === 'move' && drawing.length > 0 && (
            <Select
              label={t`Part of the hall`}
              value={chosen?.id ?? ''}
              options={[
                ['', t`None`],
                ...drawing.map((piece): [number, string] => [piece.id, nameOf(piece)]),
              ]}
              onChange={(id) => setChosen(Number(id))}
            />
          )}
          {tool === 'move' && chosen && (
            <>
              <div className={css.buttons}>
                <Button onClick={() => add(duplicate(drawing, chosen))}>{t`Duplicate`}</Button>
                {chosen.rows.length > 0 && (
                  <Button onClick={() => selectRows(chosen.rows)}>{t`Select its seats`}</Button>
                )}
                <Button onClick={remove}>{t`Delete`}</Button>
              </div>
              <PieceFields
                key={chosen.id}
                piece={chosen}
                change={(change) => edit(withPiece(change))}
                act={(change) => act(withPiece(change))}
                onSelectSeats={selectRows}
              />
            </>
          )}
        </div>
      </div>
    </div>
  );
}
