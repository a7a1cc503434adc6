// A table of records. On a phone, each row becomes a card.
import { type ColumnDef, getCoreRowModel, useReactTable } from '@tanstack/react-table';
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

export function DataTable<Row>({ label, columns, rows, idOf }: Props<Row>): ReactNode {
  const definitions = columns
    .filter((column) => column !== false)
    .map((meta): ColumnDef<Row> => ({ id: meta.header, meta }));
  // eslint-disable-next-line react-hooks/incompatible-library -- the React Compiler is not in use
  const table = useReactTable({
    data: rows,
    columns: definitions,
    getRowId: idOf,
    getCoreRowModel: getCoreRowModel(),
    manualPagination: true,
  });
  const columnOf = (definition: ColumnDef<Row>): Column<Row> => definition.meta as Column<Row>;
  return (
    <table className={css.table} aria-label={label}>
      <thead>
        <tr>
          {table.getVisibleLeafColumns().map(({ id, columnDef }) => (
            <th key={id} scope="col" data-number={columnOf(columnDef).isNumber}>
              {id}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {table.getRowModel().rows.map((row) => (
          <tr key={row.id}>
            {row.getVisibleCells().map(({ column }, index) => {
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
