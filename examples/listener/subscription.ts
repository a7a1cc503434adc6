// A subscription of Usher (docs/reference/events.md) as a loop over its events. To be copied.
export interface Message<Data> {
  data: Data;
  ack(): void; // without it the event comes again
}

export interface Definition {
  subjects: string[];
  from?: string;
  ackWaitMs?: number;
}

const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

export async function* subscribe<Data>(
  shop: string, name: string, definition: Definition,
): AsyncGenerator<Message<Data>> {
  const url = `${shop}/api/subscriptions/${name}`;
  async function ask(method: string, path: string, body: object) {
    const answer = await fetch(url + path, {
      method,
      headers: { Authorization: `Bearer ${process.env.USHER_TOKEN}`, 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
    });
    // 409: another copy has some of it by now, and does the same.
    const isTaken = answer.status === 409 && path === '/ack';
    if (!answer.ok && !isTaken) throw new Error(`${method} ${path}: ${answer.status} ${await answer.text()}`);
    return answer.json();
  }
  let isThere = false;
  let leases: string[] = []; // that are done, and not told
  for (;;) {
    try {
      if (!isThere) await ask('PUT', '', definition);
      isThere = true;
      if (leases.length > 0) await ask('POST', '/ack', { leases });
      leases = [];
      const { events } = await ask('POST', '/next', { limit: 50, waitMs: 20_000 });
      for (const { lease, data } of events) yield { data, ack: () => leases.push(lease) };
    } catch (error) {
      console.error(String(error)); // the shop is away: it keeps our place,
      isThere = false; // unless the subscription was deleted, or an older backup does not have it
      await pause(500);
    }
  }
}
