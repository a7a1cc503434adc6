// A table of records. On a phone, each row becomes a card.
import { type ColumnDef, type RowData, tableFeatures, useTable } from '@tanstack/react-table';
import type { ReactNode } from 'react';
import css from './DataTable.module.css';

export interface Column<Row> {
  header: string;
  cell: (row: Row) => ReactNode;
  isNumber?: boolean;
  isUnlabelled?: boolean; // on a card, its content needs no heading
}

interface Props<Row> {
  label: string;
  /** The first column names its row. */
  columns: (Column<Row> | false)[];
  rows: Row[];
  idOf: (row: Row) => string;
}

const features = tableFeatures({});

export function DataTable<Row extends RowData>(props: Props<Row>): ReactNode {
  type Definition = ColumnDef<typeof features, Row>;
  const { label, columns, rows, idOf } = props;
  const definitions = columns
    .filter((column) => column !== false)
    .map((meta): Definition => ({ id: meta.header, meta }));
  const table = useTable({ features, data: rows, columns: definitions, getRowId: idOf });
  const columnOf = (definition: Definition): Column<Row> => definition.meta as Column<Row>;
  return (
    <table className={css.table} aria-label={label}>
      <thead>
        <tr>
          {table.getAllLeafColumns().map(({ id, columnDef }) => (
            <th key={id} scope="col" data-number={columnOf(columnDef).isNumber}>
              {id}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {table.getRowModel().rows.map((row) => (
          <tr key={row.id}>
            {row.getAllCells().map(({ column }, index) => {
              const { header, cell, isNumber, isUnlabelled } = columnOf(column.columnDef);
              return index === 0 ? (
                <th key={header} scope="row">
                  {cell(row.original)}
                </th>
              ) : (
                <td
                  key={header}
                  data-label={isUnlabelled ? undefined : header}
                  data-number={isNumber}
                >
                  {cell(row.original)}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
