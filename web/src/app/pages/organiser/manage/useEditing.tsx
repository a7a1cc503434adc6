// The tabs that edit a show or a production, and which of them have unsaved changes.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Section } from '@/components/Page';
import { isProduction, type Staged } from '@/features/shows/api';
import { ShowHall } from '@/features/shows/editor/ShowHall';
import { PictureForm } from '@/features/shows/seller/PictureForm';
import { PriceList } from '@/features/shows/seller/PriceList';
import { SeatImport } from '@/features/shows/seller/SeatImport';
import { ShowForm, type ShowFormPart } from '@/features/shows/seller/ShowForm';
import type { OnUnsaved } from '@/features/shows/seller/useUnsaved';
import { useSeller } from '@/lib/seller';
import type { Tab } from './Sections';

interface Editing {
  tabs: (Tab | false)[];
  /** What the seller must finish before the sale can start. */
  unsaved: string[];
}

/** `marks` is the editor of house seats. */
export function useEditing(show: Staged, marks: ReactNode): Editing {
  const { may } = useSeller();
  const [hasSeats, setSeats] = useState(false);
  const [hasDrawing, setDrawing] = useState(false);
  const [hasPrices, setPrices] = useState(false);
  const [hasDetails, setDetails] = useState(false);
  const [hasRules, setRules] = useState(false);
  const [hasExtras, setExtras] = useState(false);
  const isOpen = show.status !== 'cancelled';
  const edits = isOpen && may('edit');
  const imports = show.status === 'draft' && may('edit');
  const hasMarks = isOpen && show.seats > 0 && may('sales');
  const form = (part: ShowFormPart, onUnsaved: OnUnsaved): ReactNode => (
    <>
      {isProduction(show) && (
        <p className="soft">{t`This applies to all dates. A value that you have changed on a single date stays as it is.`}</p>
      )}
      <ShowForm
        kind={isProduction(show) ? 'production' : 'show'}
        show={show}
        part={part}
        onUnsaved={onUnsaved}
      />
    </>
  );
  const seats = (
    <>
      {imports && (
        <Section title={t`Seats`}>
          <SeatImport show={show} onUnsaved={setSeats} />
        </Section>
      )}
      {hasMarks && !hasSeats && marks}
    </>
  );
  const prices = (
    <>
      {form('prices', setPrices)}
      <PriceList show={show} />
    </>
  );
  const hall = (
    <Section title={t`Hall`}>
      <ShowHall show={show} onUnsaved={setDrawing} />
    </Section>
  );
  const details = <Section title={t`Details`}>{form('details', setDetails)}</Section>;
  const rules = <Section title={t`Sale rules`}>{form('rules', setRules)}</Section>;
  return {
    tabs: [
      (imports || hasMarks) && { name: 'seats', label: t`Seats`, content: seats, isForm: imports },
      edits && { name: 'hall', label: t`Hall`, content: hall, isForm: true },
      edits && { name: 'prices', label: t`Prices`, content: prices, isForm: true },
      edits && {
        name: 'extras',
        label: t`Extras and questions`,
        content: form('extras', setExtras),
        isForm: true,
      },
      edits && { name: 'details', label: t`Details`, content: details, isForm: true },
      edits && { name: 'rules', label: t`Sale rules`, content: rules, isForm: true },
      edits && { name: 'picture', label: t`Picture`, content: <PictureForm show={show} /> },
    ],
    unsaved: [
      hasSeats && t`Import or discard the previewed seats first.`,
      hasDrawing && t`Save or discard your changes to the hall first.`,
      hasPrices && t`Save your changes to the prices first.`,
      hasExtras && t`Save your changes to the extras and questions first.`,
      hasDetails && t`Save your changes to the details first.`,
      hasRules && t`Save your changes to the sale rules first.`,
    ].filter((sentence) => sentence !== false),
  };
}
