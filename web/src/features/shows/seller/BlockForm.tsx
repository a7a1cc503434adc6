// Seats without a file: blocks of equal rows.
import { useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import css from '../shows.module.css';
import type { Block } from './blocks';
import { sellerTexts } from './texts';

const words = sellerTexts.seats;
const names = Object.keys(words.labels) as (keyof Block)[];

export function BlockForm({ category = words.example.category, onPreview }: { category: string | undefined; onPreview: (blocks: Block[]) => void }) {
  const fresh: Block = { section: words.example.section, firstRow: 'A', rows: '10', seats: '20', aisles: '', category };
  const [blocks, setBlocks] = useState([fresh]);
  return (
    <Form label={words.byRows} error={null} onSubmit={() => onPreview(blocks)}>
      <h3>{words.byRows}</h3>
      {blocks.map((block, i) => (
        <fieldset key={i} className={css.group}>
          <legend>{words.block(i + 1)}</legend>
          {names.map((name) => (
            <Field key={name} label={words.labels[name]} value={block[name]} onChange={(event) => setBlocks(blocks.map((each) => (each === block ? { ...each, [name]: event.target.value } : each)))} />
          ))}
          {blocks.length > 1 && (
            <Button look="quiet" onClick={() => setBlocks(blocks.filter((each) => each !== block))}>
              {sellerTexts.form.remove}
            </Button>
          )}
        </fieldset>
      ))}
      <div className={css.row}>
        <Button onClick={() => setBlocks([...blocks, { ...fresh, section: '' }])}>{words.addBlock}</Button>
        <Button type="submit">{words.preview}</Button>
      </div>
    </Form>
  );
}
