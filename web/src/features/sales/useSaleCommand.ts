// Sends a command about a sale, and then reads the sale again.
import { useQueryClient } from '@tanstack/react-query';
import { createContext, useContext } from 'react';
import { ApiError } from '@/lib/api';
import { keys } from '@/lib/keys';

/** Tells the sale's card of a refusal, or with `undefined` that a new command has begun. */
export const RefusalListener = createContext<(refusal: ApiError | undefined) => void>(() => undefined);

export function useSaleCommand(): <T>(send: () => Promise<T>) => Promise<T> {
  const client = useQueryClient();
  const tellCard = useContext(RefusalListener);
  return async (send) => {
    tellCard(undefined);
    try {
      return await send();
    } catch (error) {
      // After any other failure, the change that the sale then shows may be this command's own.
      if (error instanceof ApiError && error.status >= 400 && error.status < 500) tellCard(error);
      throw error;
    } finally {
      await client.invalidateQueries({ queryKey: keys.orders });
    }
  };
}
