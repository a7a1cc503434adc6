// Uploads, replaces and removes the picture of a show or production.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { ErrorNotice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { announce } from '@/lib/announce';
import { isRefusal, send } from '@/lib/api';
import { putFile } from '@/lib/putFile';
import { keyOf, pathOf, type Staged } from '../api';
import css from '../shows.module.css';

const picture_bytes_max = 20 * 1024 * 1024;

async function sendPicture(path: string, file: File, onProgress: (share: number) => void): Promise<Staged> {
  const tooLarge = new Error(t`The picture is too large. It can have 20 MiB and 70 megapixels.`);
  if (file.size > picture_bytes_max) throw tooLarge;
  return putFile<Staged>(path, file, { 'Content-Type': 'application/octet-stream' }, onProgress).catch((error: unknown) => {
    if (isRefusal(error, 'picture_too_large', 413)) throw tooLarge;
    if (isRefusal(error, 'invalid_picture', 415) || isRefusal(error, 'invalid_picture', 400)) throw new Error(t`This file is damaged, or is not a JPEG, PNG or WebP picture. Save it again as a JPEG file.`);
    throw error;
  });
}

export function PictureForm({ show }: { show: Staged }): ReactNode {
  const client = useQueryClient();
  const [share, setShare] = useState(0);
  const path = `${pathOf(show)}/picture`;
  const change = useMutation({
    mutationFn: async (file: File | null) => (file ? sendPicture(path, file, setShare) : (await send<Staged>('DELETE', path)).data),
    onSuccess: (changed) => {
      client.setQueryData(keyOf(show), changed);
      announce(changed.picture ? t`The picture is saved.` : t`The picture is removed.`);
    },
  });
  const choose = (input: HTMLInputElement): void => {
    const file = input.files?.[0];
    if (file && !change.isPending) change.mutate(file);
    input.value = ''; // so that the same file can be chosen again
  };
  return (
    <Section title={t`Picture`}>
      <div className={css.top}>
        {show.picture && <img className={css.picture} src={show.picture.small} alt={t`What buyers see`} />}
        <div className={css.narrow}>
          <Field type="file" accept="image/jpeg,image/png,image/webp" label={t`Poster or photo`} hint={t`A JPEG, PNG or WebP file of up to 20 MiB. It is saved at once, and never cropped. A shape of 5 by 4 fills the frame.`} onChange={(event) => choose(event.target)} />
          {change.isPending && change.variables && <progress className={css.progress} aria-label={t`Picture`} value={share < 1 ? share : undefined} />}
          <ErrorNotice error={change.error} />
          {show.picture && (
            <Button busy={change.isPending} onClick={() => change.mutate(null)}>
              {t`Remove the picture`}
            </Button>
          )}
        </div>
      </div>
    </Section>
  );
}
