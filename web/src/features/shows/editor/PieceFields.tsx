// The name, size and position of the chosen piece. Lengths are in widths of a seat.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Check } from '@/components/Check';
import { pitch } from '../map/hall';
import { BlockFields, type PieceProps } from './BlockFields';
import css from './editor.module.css';
import { NameEntry, NumberEntry } from './Entry';
import { laidTable } from './pieces';
import { longestRow, resized } from './rows';

const extent_max = 2_000;
const table_seats_max = 60;
const capacity_max = 250_000;

export function PieceFields(props: PieceProps): ReactNode {
  const { piece, change, act } = props;
  const { kind } = piece;
  const row = longestRow(piece);
  const isTable = kind === 'table' && piece.rows.length === 1;
  const hasSize = kind !== 'block' && kind !== 'label' && !isTable && !piece.corners;
  const length = (
    name: 'x' | 'y' | 'width' | 'height',
    label: string,
    least: number,
  ): ReactNode => (
    <NumberEntry
      label={label}
      value={piece[name] / pitch}
      range={[least, extent_max]}
      hasFraction
      apply={(seats) => change({ [name]: seats * pitch })}
    />
  );
  const setRound = (round: boolean): void =>
    act(isTable ? laidTable({ ...piece, round }, row) : { round });
  return (
    <div className={css.fields}>
      <div className={css.whole}>
        <NameEntry
          label={t`Name`}
          hint={kind === 'standing' && t`It is sold as a category of this name.`}
          value={piece.text}
          mayBeEmpty={kind === 'shape' || kind === 'block'}
          apply={(text) => change({ text })}
        />
      </div>
      {length('x', t`Across`, -extent_max)}
      {length('y', t`Down`, -extent_max)}
      {hasSize && length('width', t`Width`, 1)}
      {hasSize && length('height', t`Depth`, 1)}
      <NumberEntry
        label={t`Angle in degrees`}
        value={piece.rotation}
        range={[-360, 360]}
        apply={(degrees) => change({ rotation: (degrees + 360) % 360 })}
      />
      {kind === 'standing' && (
        <NumberEntry
          label={t`Capacity`}
          value={piece.capacity ?? 0}
          range={[1, capacity_max]}
          apply={(capacity) => change({ capacity })}
        />
      )}
      {isTable && (
        <NumberEntry
          label={t`Seats`}
          value={row.seats.length}
          range={[1, table_seats_max]}
          apply={(count) => change(laidTable(piece, resized(row, count)))}
        />
      )}
      {(hasSize || isTable) && (
        <Check checked={piece.round} onChange={({ target }) => setRound(target.checked)}>
          {t({ message: 'Round', context: 'shape' })}
        </Check>
      )}
      {kind === 'block' && <BlockFields {...props} />}
    </div>
  );
}
