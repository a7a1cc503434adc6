// A seller's requests about its seasons.
import type { UseQueryResult } from '@tanstack/react-query';
import { keys } from '@/lib/keys';
import { type Schemas, useOwn } from '@/lib/office';
import { useSeller } from '@/lib/seller';

export type Season = Schemas['Season'];
export type SeasonDetails = Schemas['SeasonDetails'];

export const seasons_key = [...keys.shows, 'own seasons'];

export const useSeasons = (): UseQueryResult<Season[]> => useOwn(seasons_key, '/api/seasons');

export function useSeason(id: string, poll_ms?: number): UseQueryResult<SeasonDetails> {
  return useOwn(
    seasons_key,
    `/api/sellers/${useSeller().id}/seasons/${id}`,
    () => poll_ms ?? false,
  );
}
