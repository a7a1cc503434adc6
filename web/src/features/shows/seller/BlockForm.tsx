// Seats without a file: blocks of equal rows.
import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import css from '../shows.module.css';
import type { Block } from './blocks';

const blockLabels = () => ({
  section: t`Section`,
  firstRow: t`First row`,
  rows: t`Rows`,
  seats: t`Seats per row`,
  aisles: t`Aisles after seats`,
  category: t`Category`,
});

export function BlockForm({ category = t`Standard`, onPreview }: { category: string | undefined; onPreview: (blocks: Block[]) => void }) {
  const fresh: Block = { section: t`Stalls`, firstRow: 'A', rows: '10', seats: '20', aisles: '', category };
  const names = Object.keys(blockLabels()) as (keyof Block)[];
  const [blocks, setBlocks] = useState([fresh]);
  return (
    <Form label={t`Or enter rows and seats`} error={null} onSubmit={() => onPreview(blocks)}>
      <h3>{t`Or enter rows and seats`}</h3>
      {blocks.map((block, i) => (
        <fieldset key={i} className={css.group}>
          <legend>{t`Block ${{ number: i + 1 }}`}</legend>
          {names.map((name) => (
            <Field key={name} label={blockLabels()[name]} value={block[name]} onChange={(event) => setBlocks(blocks.map((each) => (each === block ? { ...each, [name]: event.target.value } : each)))} />
          ))}
          {blocks.length > 1 && (
            <Button look="quiet" onClick={() => setBlocks(blocks.filter((each) => each !== block))}>
              {t`Remove`}
            </Button>
          )}
        </fieldset>
      ))}
      <div className={css.row}>
        <Button onClick={() => setBlocks([...blocks, { ...fresh, section: '' }])}>{t`Add a block`}</Button>
        <Button type="submit">{t`Preview`}</Button>
      </div>
    </Form>
  );
}
